package dev.akkad.tools.cli.command.cluster;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.tools.file.PrivateFile;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What {@code member replace} notes in a file before it removes a member, because the cluster then forgets it. A key
 * would not do: alarms refuse puts.
 *
 * @param peerUrls of the new member
 */
record ReplaceState(long clusterId, long oldId, boolean isVoter, List<String> peerUrls, String name) {
    /** Empty if there is no such file. */
    static Optional<ReplaceState> read(Path file) throws Failure {
        try {
            String[] lines = Files.readString(file).split("\n", 5);
            if (lines.length < 5) {
                throw malformed(file);
            }
            return Optional.of(new ReplaceState(
                    Long.parseUnsignedLong(lines[0], 16),
                    Long.parseUnsignedLong(lines[1], 16),
                    lines[2].equals("voter"),
                    List.of(lines[3].split(",", -1)),
                    lines[4]));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (NumberFormatException | CharacterCodingException e) {
            throw malformed(file);
        } catch (IOException e) {
            throw new Failure(Failure.IO, "cannot read --state-file: " + FileText.of(e));
        }
    }

    private static Failure malformed(Path file) {
        return Failure.error(file + " is not a state file of member replace");
    }

    void write(Path file) throws Failure {
        String text = String.join(
                "\n",
                GoText.hex(clusterId),
                GoText.hex(oldId),
                isVoter ? "voter" : "learner",
                String.join(",", peerUrls),
                name);
        try (PrivateFile out = new PrivateFile(file)) {
            out.write(StandardCharsets.UTF_8.encode(text));
            out.publish();
        } catch (IOException e) {
            throw new Failure(Failure.IO, "cannot write --state-file: " + FileText.of(e));
        }
    }

    ReplaceState at(List<String> otherUrls) {
        return new ReplaceState(clusterId, oldId, isVoter, otherUrls, name);
    }

    Optional<Member> old(List<Member> members) {
        return members.stream().filter(member -> member.getID() == oldId).findFirst();
    }

    /** Found by its URLs: a member has no name until it has started. */
    Optional<Member> successor(List<Member> members) {
        return members.stream()
                .filter(member -> member.getID() != oldId
                        && member.getPeerURLsList().stream().anyMatch(peerUrls::contains))
                .findFirst();
    }
}
