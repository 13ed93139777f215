package dev.cpgen.provision.state;

/** A REST interface. Its files may be null. */
public final class Endpoint {
    public String url;
    public String loginFile;
    public String truststoreFile;
}
