// Calls the service `stock` for each line of its input, and prints who has answered.
const readline = require("node:readline");
const grpc = require("@grpc/grpc-js");

require("@grpc/grpc-js-xds").register();
const client = new grpc.Client("xds:///stock", grpc.credentials.createInsecure());
const unchanged = (bytes) => bytes;
readline.createInterface({ input: process.stdin }).on("line", () => {
  const limits = { deadline: Date.now() + 60_000 };
  client.makeUnaryRequest("/test.Provider/Who", unchanged, unchanged, Buffer.alloc(0), limits, (failure, who) =>
    console.log(failure ? `failed: ${failure.message.replaceAll("\n", " ")}` : who.toString()),
  );
});
