import java.util.logging.Handler;
import java.util.logging.LogRecord;

/**
 * The SDK closes its old connection before it stores the new one, and retries without a pause. So a
 * call in between can use up its retries on the closed connection, whatever the server does. This
 * delays such a retry until the SDK has switched. The SDK's log is the only place to do that.
 */
final class ConnectionSwitch extends Handler {
    /** Shorter than the timeout of a call. */
    private static final long PATIENCE_MS = 2_000;

    /** The SDK has one connection for services and one for configurations. */
    private int switching;

    @Override
    public synchronized void publish(LogRecord record) {
        String text = String.valueOf(record.getMessage());
        if (text.contains("Abandon prev connection")) {
            switching++;
        } else if (text.contains("Notify connected event") && switching > 0) {
            switching--;
            notifyAll();
        } else if (text.startsWith("Send request fail")) {
            awaitSwitch();
        }
    }

    private void awaitSwitch() {
        long end = System.currentTimeMillis() + PATIENCE_MS;
        try {
            for (long left; switching > 0 && (left = end - System.currentTimeMillis()) > 0; ) {
                wait(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void flush() {
    }

    @Override
    public void close() {
    }
}
