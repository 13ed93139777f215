import org.apache.kafka.common.protocol.Errors;

/** Prints the number and the name of each error of Kafka's protocol. */
public final class ErrorCodes {
    private ErrorCodes() {}

    public static void main(String[] arguments) {
        for (Errors error : Errors.values()) System.out.println(error.code() + " " + error.name());
    }
}
