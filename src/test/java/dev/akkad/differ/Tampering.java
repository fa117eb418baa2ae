package dev.akkad.differ;

import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;

/** Falsifies akkad's responses, to prove that the comparison detects it. */
interface Tampering {
    Tampering NONE = new Tampering() {};

    default Answer answer(Step.Call call, Answer answer) {
        return answer;
    }

    default WatchResponse watch(WatchResponse response) {
        return response;
    }
}
