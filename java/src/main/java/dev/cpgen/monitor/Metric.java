package dev.cpgen.monitor;

import java.io.IOException;
import java.io.Writer;

/** A metric in the text format of Prometheus. */
public final class Metric {
    private final String name;
    private final StringBuilder text = new StringBuilder();

    public Metric(String name, String type, String help) {
        this.name = name;
        text.append("# HELP ").append(name).append(' ').append(help).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /** Adds a value. `labels` are their names and values in turn. */
    public Metric add(double value, String... labels) {
        return add("", value, labels);
    }

    Metric add(String suffix, double value, String... labels) {
        text.append(name).append(suffix);
        for (int at = 0; at + 1 < labels.length; at += 2) {
            text.append(at == 0 ? '{' : ',').append(labels[at]).append("=\"");
            text.append(labels[at + 1]
                            .replace("\\", "\\\\")
                            .replace("\"", "\\\"")
                            .replace("\n", "\\n"))
                    .append('"');
        }
        if (labels.length > 0) text.append('}');
        text.append(' ');
        // Whole numbers are shorter without a fraction.
        if (value == (long) value) text.append((long) value);
        else text.append(value);
        text.append('\n');
        return this;
    }

    /** Writes the lines so far, and forgets them. */
    void moveTo(Writer page) throws IOException {
        page.write(text.toString());
        text.setLength(0);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
