package dev.cpgen.traffic;

/** The last minute of one series. It exists only while that minute has a sample. */
public interface WindowMBean {
    /** The sum of a count, or the median of a time, but at most its last sample. */
    double getValue();

    /** The number of samples in which something has happened. */
    int getSamples();

    /** The seconds since the last of them. */
    long getAge();

    /** The seconds from the first sample after a quiet minute to the last one. */
    long getSpan();
}
