module clients

go 1.27

require google.golang.org/grpc v1.86.0
