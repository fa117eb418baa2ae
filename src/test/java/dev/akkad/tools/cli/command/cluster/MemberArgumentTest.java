package dev.akkad.tools.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.tools.parser.Failure;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemberArgumentTest {
    private static final List<Member> MEMBERS =
            List.of(member(1, "e1"), member(2, "e2"), member(0xe2, "twin"), member(4, "twin"), member(5, ""));

    private static Member member(long id, String name) {
        return Member.newBuilder().setID(id).setName(name).build();
    }

    @Test
    void aWordInHexIsANameOnlyIfNoMemberHasThatId() throws Failure {
        assertThat(MemberArgument.idOrNamed(0xe1, "e1", MEMBERS)).isOne();
        assertThat(MemberArgument.idOrNamed(0xe2, "e2", MEMBERS)).isEqualTo(0xe2);
        assertThat(MemberArgument.idOrNamed(0xe3, "e3", MEMBERS)).isEqualTo(0xe3);
    }

    @Test
    void anEmptyOrSharedNameSelectsNobody() throws Failure {
        assertThat(MemberArgument.named("", MEMBERS)).isEmpty();
        assertThatThrownBy(() -> MemberArgument.named("twin", MEMBERS)).hasMessageEndingWith("use an ID: e2, 4");
    }
}
