package dev.akkad.tools.cli.command.keys;

import dev.akkad.base.input.Typed;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Session;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** txn: reads compares, success requests and failure requests; an empty line ends each block. */
public final class TxnCommand {
    public static final Command<Session> TXN = Command.<Session>of(
                    "txn",
                    "[options]",
                    "Txn processes all the requests in one transaction",
                    TxnCommand::txn,
                    Flag.bool("interactive", "input transaction in interactive mode")
                            .or('i'))
            .examples("txn -i", "asks for compares and requests", "txn < file", "reads them from a file");

    private TxnCommand() {}

    private static void txn(Session session) throws Failure, InterruptedException, IOException {
        session.requireWords(0, "txn command does not accept argument");
        boolean isInteractive = session.flags().isSet("interactive");
        if (!isInteractive) {
            session.io().askFor("compares, success requests and failure requests; an empty line ends each list");
        }
        BufferedReader in =
                new BufferedReader(new InputStreamReader(session.io().in(), StandardCharsets.ISO_8859_1));
        TxnRequest.Builder request = TxnRequest.newBuilder();
        prompt(session, isInteractive, "compares:");
        for (String line : block(in)) {
            Compare compare = TxnGrammar.compare(line);
            request.addCompare(compare);
        }
        prompt(session, isInteractive, "success requests (get, put, del):");
        request.addAllSuccess(requests(in, session.io()));
        prompt(session, isInteractive, "failure requests (get, put, del):");
        request.addAllFailure(requests(in, session.io()));
        session.printer().txn(session.call(KvCalls.TXN, request.build()));
    }

    private static List<RequestOp> requests(BufferedReader in, Io io)
            throws Failure, IOException, InterruptedException {
        List<RequestOp> requests = new ArrayList<>();
        for (String line : block(in)) {
            requests.add(TxnGrammar.request(line, io));
        }
        return requests;
    }

    private static List<String> block(BufferedReader in) throws Failure, IOException {
        List<String> lines = new ArrayList<>();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.isBlank()) {
                return lines;
            }
            lines.add(Typed.ofLatin1(line).strip());
        }
        throw new Failure(Failure.INVALID_INPUT, "EOF");
    }

    private static void prompt(Session session, boolean isInteractive, String text) {
        if (isInteractive) {
            session.println(text);
            session.io().out().flush();
        }
    }
}
