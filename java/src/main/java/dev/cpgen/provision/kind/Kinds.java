package dev.cpgen.provision.kind;

import dev.cpgen.provision.run.Run;
import dev.cpgen.provision.state.State;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;

/** The list of all kinds of entries. */
public final class Kinds {
    private Kinds() {}

    /** Adds them to a run, in the order in which they are applied. */
    public static void addAll(Run run, State state, Admin admin, Properties client) {
        run.add("topic", state.topics, (writer, report, ledger) -> new Topics(admin, state, writer, report, ledger));
        run.add(
                "user",
                Users.listed(state),
                (writer, report, ledger) -> new Users(admin, client, state, writer.readingBack(), report, ledger));
        run.add(
                "client",
                state.clients,
                (writer, report, ledger) -> new ClientIds(admin, state.clients, writer.readingBack()));
        run.add(
                "group",
                state.groups,
                (writer, report, ledger) -> new GroupConfigs(admin, state.groups, writer.readingBack()));
        run.add(
                "connector",
                state.connectors,
                (writer, report, ledger) -> new Connectors(state, client, writer, report, ledger));
        run.add("schema", state.schemas, (writer, report, ledger) -> new Schemas(state, writer, report));
        // Comparing statements reads a whole topic, and a statement that has run is never missing.
        if (run.isInspection()) return;
        run.add(
                "statement",
                state.statements,
                (writer, report, ledger) ->
                        new Statements(() -> Statements.consumer(client), run::isWaiting, state, writer, report));
    }
}
