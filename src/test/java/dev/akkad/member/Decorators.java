package dev.akkad.member;

import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;

public final class Decorators {
    private Decorators() {}

    /** Wraps only the actors. */
    public static PortDecorator ofActors(BehaviorDecorator actors) {
        return new PortDecorator() {
            @Override
            public MemberPorts ports(MemberPorts real) {
                return new MemberPorts(
                        real.incoming(), real.stores(), real.upkeep(), real.cluster(), real.fatal(), actors);
            }
        };
    }
}
