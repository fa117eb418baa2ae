package dev.akkad.ctl.client;

import java.util.List;

/** gRPC status codes, and how HTTP/2 resets and HTTP statuses map to them. */
public final class GrpcStatus {
    public static final int OK = 0;
    public static final int CANCELLED = 1;
    public static final int UNKNOWN = 2;
    public static final int INVALID_ARGUMENT = 3;
    public static final int DEADLINE_EXCEEDED = 4;
    public static final int NOT_FOUND = 5;
    public static final int PERMISSION_DENIED = 7;
    public static final int RESOURCE_EXHAUSTED = 8;
    public static final int UNIMPLEMENTED = 12;
    public static final int INTERNAL = 13;
    public static final int UNAVAILABLE = 14;

    private static final List<String> NAMES = List.of(
            "OK",
            "CANCELLED",
            "UNKNOWN",
            "INVALID_ARGUMENT",
            "DEADLINE_EXCEEDED",
            "NOT_FOUND",
            "ALREADY_EXISTS",
            "PERMISSION_DENIED",
            "RESOURCE_EXHAUSTED",
            "FAILED_PRECONDITION",
            "ABORTED",
            "OUT_OF_RANGE",
            "UNIMPLEMENTED",
            "INTERNAL",
            "UNAVAILABLE",
            "DATA_LOSS",
            "UNAUTHENTICATED");

    private GrpcStatus() {}

    public static String name(int status) {
        return status >= 0 && status < NAMES.size() ? NAMES.get(status) : "STATUS_" + status;
    }

    static int ofReset(int errorCode) {
        return switch (errorCode) {
            case Frame.CANCEL -> CANCELLED;
            case Frame.ENHANCE_YOUR_CALM -> RESOURCE_EXHAUSTED;
            default -> INTERNAL;
        };
    }

    /** The status for a response that is not gRPC, such as a proxy's error page. */
    static int ofHttp(String status) {
        return switch (status) {
            case "400" -> INTERNAL;
            case "401" -> NAMES.indexOf("UNAUTHENTICATED");
            case "403" -> NAMES.indexOf("PERMISSION_DENIED");
            case "404" -> NAMES.indexOf("UNIMPLEMENTED");
            case "429", "502", "503", "504" -> UNAVAILABLE;
            default -> UNKNOWN;
        };
    }
}
