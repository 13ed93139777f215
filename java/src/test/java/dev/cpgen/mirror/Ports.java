package dev.cpgen.mirror;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Ports for servers whose settings need an address before they start. */
public final class Ports {
    /** The garbage collector would close them otherwise. */
    private static final List<Socket> HOLDERS = new ArrayList<>();

    private Ports() {}

    /** Returns a loopback port that the kernel assigns to nobody else while this process runs. */
    public static synchronized int reserve() throws IOException {
        // A socket that never listens shares its port with a server if both have SO_REUSEADDR.
        Socket holder = new Socket();
        HOLDERS.add(holder);
        holder.setReuseAddress(true);
        holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return holder.getLocalPort();
    }
}
