package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.sim.Program;
import dev.akkad.embed.sim.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The processes, claims and permitted faults that a test declares. */
final class WorldSetup implements World {
    /** A process that the test has named. */
    static final class Role {
        final String name;
        final Program program;
        boolean isDaemon;
        boolean mayDie;
        boolean mayPause;
        boolean mayBeCutOff;

        Role(String name, Program program) {
            this.name = name;
            this.program = program;
        }
    }

    record Claim(String text, BooleanSupplier holds) {}

    private final Map<String, Role> roles = new LinkedHashMap<>();
    private final List<Program> atStart = new ArrayList<>();
    private final List<Program> atEnd = new ArrayList<>();
    private final List<Claim> always = new ArrayList<>();
    private final Map<String, Boolean> sometimes = new LinkedHashMap<>();
    private final Set<String> mortal = new LinkedHashSet<>();
    private final Set<String> pausable = new LinkedHashSet<>();
    private final Set<String> separable = new LinkedHashSet<>();
    private final Calls calls;
    private boolean isComplete;

    WorldSetup(Calls calls) {
        this.calls = calls;
    }

    private void requireTestMethod() {
        if (isComplete) {
            throw new IllegalStateException("only the test method can set up its world");
        }
    }

    @Override
    public void process(String name, Program program) {
        requireTestMethod();
        if (roles.putIfAbsent(name, new Role(name, Objects.requireNonNull(program))) != null) {
            throw new IllegalArgumentException("there are two processes named " + name);
        }
    }

    @Override
    public void daemon(String name, Program program) {
        process(name, program);
        role(name).isDaemon = true;
    }

    @Override
    public void atStart(Program program) {
        requireTestMethod();
        atStart.add(Objects.requireNonNull(program));
    }

    @Override
    public void atEnd(Program program) {
        requireTestMethod();
        atEnd.add(Objects.requireNonNull(program));
    }

    @Override
    public void always(String claim, BooleanSupplier holds) {
        requireTestMethod();
        always.add(new Claim(claim, Objects.requireNonNull(holds)));
    }

    @Override
    public void sometimes(String claim) {
        if (isComplete && !sometimes.containsKey(claim)) {
            throw new IllegalArgumentException(
                    "call sometimes(\"" + claim + "\") in the test method too, or nobody could miss it");
        }
        sometimes.put(claim, isComplete);
    }

    @Override
    public World mayKill(String process) {
        requireTestMethod();
        mortal.add(process);
        return this;
    }

    @Override
    public World mayPause(String process) {
        requireTestMethod();
        pausable.add(process);
        return this;
    }

    @Override
    public World mayCutOff(String process) {
        requireTestMethod();
        separable.add(process);
        return this;
    }

    @Override
    public void cutOff(String process) {
        String known = role(process).name;
        calls.scheduler().onLoop(() -> calls.cuts().cutOff(known));
    }

    @Override
    public void reconnect(String process) {
        String known = role(process).name;
        calls.scheduler().onLoop(() -> calls.cuts().reconnect(known));
    }

    /** The test method has returned. */
    void complete() {
        isComplete = true;
        mortal.forEach(name -> role(name).mayDie = true);
        pausable.forEach(name -> role(name).mayPause = true);
        separable.forEach(name -> role(name).mayBeCutOff = true);
    }

    private Role role(String name) {
        Role role = roles.get(name);
        if (role == null) {
            throw new IllegalArgumentException("there is no process " + name + ", only " + roles.keySet());
        }
        return role;
    }

    boolean isComplete() {
        return isComplete;
    }

    Collection<Role> roles() {
        return roles.values();
    }

    boolean hasOnlyDaemons() {
        return !roles.isEmpty() && roles.values().stream().allMatch(role -> role.isDaemon);
    }

    List<Program> beginnings() {
        return atStart;
    }

    List<Program> endings() {
        return atEnd;
    }

    /** None before the test method has returned. */
    List<Claim> claims() {
        return isComplete ? always : List.of();
    }

    /** Whether each claim of {@link #sometimes} has come true. */
    Map<String, Boolean> happened() {
        return sometimes;
    }
}
