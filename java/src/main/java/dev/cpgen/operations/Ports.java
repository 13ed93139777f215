package dev.cpgen.operations;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/** Tells whether a server has stopped. */
final class Ports {
    private static final int TIMEOUT_MILLIS = 2000;

    private Ports() {}

    /** True if the name is gone or the connection is refused. A timeout proves nothing. */
    static boolean isGone(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            return false;
        } catch (IOException error) {
            return error instanceof UnknownHostException || error instanceof ConnectException;
        }
    }
}
