package dev.cpgen.balance;

/** The loads at which each broker counts as balanced: within 10 % of its share. */
final class Band {
    static final double TOLERANCE = 0.1;
    /** Smaller differences are not worth a move. */
    private static final double LEAST_BYTES = 1 << 20;
    /** Shares are computed by bisection. */
    private static final double ROUNDING = 1e-6;

    private final double[] shares;
    final double[] low;
    final double[] high;
    /** The mean share, and at least 1. */
    final double mean;

    private Band(double[] shares) {
        this.shares = shares;
        low = new double[shares.length];
        high = new double[shares.length];
        double sum = 0;
        int brokers = 0;
        for (double share : shares) {
            sum += share;
            if (share > 0) brokers++;
        }
        mean = Math.max(1, sum / Math.max(1, brokers));
    }

    static Band ofBytes(double[] shares) {
        Band band = new Band(shares);
        for (int at = 0; at < shares.length; at++) {
            double width = Math.max(LEAST_BYTES, shares[at] * TOLERANCE);
            band.low[at] = shares[at] - width;
            band.high[at] = shares[at] + width;
        }
        return band;
    }

    /** The whole numbers next to a share are always in the band. */
    static Band ofCounts(double[] shares) {
        Band band = new Band(shares);
        for (int at = 0; at < shares.length; at++) {
            double share = shares[at];
            band.low[at] = Math.min(Math.floor(share + ROUNDING), Math.ceil(share * (1 - TOLERANCE) - ROUNDING));
            band.high[at] = Math.max(Math.ceil(share - ROUNDING), Math.floor(share * (1 + TOLERANCE) + ROUNDING));
        }
        return band;
    }

    /** A topic is spread if each broker has about its share, and at least one replica if its share is that large. */
    static Band ofTopic(double[] shares) {
        Band band = new Band(shares);
        for (int at = 0; at < shares.length; at++) {
            double share = shares[at];
            band.low[at] = Math.max(
                    Math.min(1, Math.floor(share + ROUNDING)), Math.floor(share * (1 - 2 * TOLERANCE) + ROUNDING));
            band.high[at] = Math.ceil(share * (1 + 2 * TOLERANCE) - ROUNDING);
        }
        return band;
    }

    double share(int broker) {
        return shares[broker];
    }

    double over(int broker, double load) {
        return Math.max(0, load - high[broker]);
    }

    double under(int broker, double load) {
        return Math.max(0, low[broker] - load);
    }

    double outside(int broker, double load) {
        return over(broker, load) + under(broker, load);
    }

    /** Returns the load in relation to the share: 1 if they are equal. */
    double ratio(int broker, double load) {
        return load / Math.max(shares[broker], ROUNDING);
    }
}
