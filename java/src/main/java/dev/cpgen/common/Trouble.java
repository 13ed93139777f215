package dev.cpgen.common;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ReassignmentInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Explains errors of Kafka and of the other servers. */
public final class Trouble {
    public static final String UNTRUSTED = "the TLS handshake finds no chain from the certificate to a trusted CA";

    /** Some servers list all that they have. */
    private static final int LONGEST = 400;

    private Trouble() {}

    /** Returns true if a later try may succeed: brokers start, or get an authorizer, or elect a leader. */
    public static boolean mayPass(Throwable error) {
        return error instanceof RetriableException
                || error instanceof InvalidReplicationFactorException
                || error instanceof ReassignmentInProgressException
                || error instanceof SecurityDisabledException
                || error instanceof IOException;
    }

    /** Returns true if a right, a setting or the version of Kafka rules a request out, so that nothing is broken. */
    public static boolean isRuledOut(Throwable problem) {
        Throwable error = problem instanceof ExecutionException ? problem.getCause() : problem;
        return error instanceof AuthorizationException
                || error instanceof SecurityDisabledException
                || error instanceof UnsupportedVersionException;
    }

    /** Returns true if this client finds no chain from a server's certificate to a CA that it trusts. */
    public static boolean isUntrusted(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause())
            if (cause instanceof CertPathBuilderException || cause instanceof CertPathValidatorException) return true;
        return error instanceof Refusal && UNTRUSTED.equals(error.getMessage());
    }

    /** Returns one line that says what is wrong and what to do, without secrets. */
    public static String advice(Throwable problem) {
        Throwable error = problem instanceof ExecutionException ? problem.getCause() : problem;
        String said = error.getMessage() == null ? error.getClass().getSimpleName() : error.getMessage();
        said = Scrubber.scrub(said).strip().replaceAll("\\s*\\R\\s*", " ").replaceAll("\\.$", "");
        // Schema Registry puts its reason last, behind the text of the schema.
        if (said.length() > 2 * LONGEST)
            said = said.substring(0, LONGEST) + " ... " + said.substring(said.length() - LONGEST);
        if (error instanceof Refusal) return said + ".";
        return said + "." + remedy(error);
    }

    private static String remedy(Throwable error) {
        if (error instanceof InvalidReplicationFactorException) return " Start more brokers, or write fewer replicas.";
        if (error instanceof SecurityDisabledException) return " Set kafka.authorization, so that brokers check ACLs.";
        if (error instanceof AuthorizationException) {
            return " This login may not do it: make it a super user of the brokers.";
        }
        if (error instanceof AuthenticationException) return " Correct the Secret with this login.";
        if (error instanceof PolicyViolationException)
            return " The brokers have a policy against it: write what it allows.";
        if (error instanceof UnsupportedVersionException)
            return " These brokers are too old for it: upgrade them first.";
        if (mayPass(error)) return " Look at the logs of the server if this lasts.";
        return " Correct the values.";
    }
}
