import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;

/** Like consumer.py. */
public class Consumer {
  private static final MethodDescriptor.Marshaller<String> TEXT =
      new MethodDescriptor.Marshaller<>() {
        public InputStream stream(String text) {
          return new ByteArrayInputStream(text.getBytes());
        }

        public String parse(InputStream in) {
          return new Scanner(in).next();
        }
      };

  public static void main(String[] arguments) {
    ManagedChannel channel = Grpc.newChannelBuilder("xds:///stock", InsecureChannelCredentials.create()).build();
    MethodDescriptor<String, String> who =
        MethodDescriptor.newBuilder(TEXT, TEXT).setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("test.Provider/Who").build();
    for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); lines.nextLine()) {
      try {
        System.out.println(
            ClientCalls.blockingUnaryCall(channel, who, CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS), ""));
      } catch (StatusRuntimeException failure) {
        System.out.println("failed: " + failure.getMessage().replace('\n', ' '));
      }
    }
  }
}
