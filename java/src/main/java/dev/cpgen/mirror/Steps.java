package dev.cpgen.mirror;

import dev.cpgen.common.Refusal;
import dev.cpgen.operations.Check;
import java.io.IOException;
import java.util.List;
import java.util.Properties;

/** The steps of a failover. Each returns when its condition holds, and can be started again. */
public final class Steps {
    private Steps() {}

    public static void run(Work work, Properties client, int port) throws IOException, InterruptedException {
        if (work.format != Work.FORMAT)
            throw new Refusal("This jar reads format " + Work.FORMAT + ", and the mirror has format " + work.format);
        Side source = new Side(client, "source.");
        Side target = new Side(client, "");
        switch (work.step) {
            case "measure":
                new Watch(work, source, target).serve(port);
                break;
            case "drill":
                if (work.isSourceLost) Check.await(new Loss(work, target)::report);
                else new Drill(work, source, target).run();
                break;
            case "catch-up":
                new Failover(work, source, target, Quiet.TIME).catchUp();
                break;
            case "stop":
                new Failover(work, source, target, Quiet.TIME).stop();
                break;
            case "promote":
                new Failover(work, source, target, Quiet.TIME).promote();
                break;
            case "drill-back":
                new Failback(work, source, target, Quiet.TIME).drill();
                break;
            case "empty":
                new Failback(work, source, target, Quiet.TIME).empty();
                break;
            default:
                throw new Refusal("There is no step `" + work.step + "`");
        }
    }

    /** Prints all reasons and ends the Job, if there are any. */
    static void refuse(List<String> reasons, String verdict) {
        reasons.forEach(reason -> System.out.println("  " + reason));
        if (!reasons.isEmpty()) throw new Refusal(verdict);
    }
}
