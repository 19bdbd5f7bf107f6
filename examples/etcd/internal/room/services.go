package room

import (
	"context"
	"slices"

	"google.golang.org/grpc"
)

// Services registers services at a server with the options of a Room. gRPC then reads no unary request that
// the room has refused. It would take the rest of such a request for a second one, and answer an error of
// its own in place of ErrFull.
type Services struct{ Server *grpc.Server }

// RegisterService implements grpc.ServiceRegistrar.
func (s Services) RegisterService(service *grpc.ServiceDesc, implementation any) {
	guarded := *service
	guarded.Methods = slices.Clone(service.Methods)
	for i, m := range service.Methods {
		guarded.Methods[i].Handler = ifAdmitted(m.Handler)
	}
	s.Server.RegisterService(&guarded, implementation)
}

func ifAdmitted(serve grpc.MethodHandler) grpc.MethodHandler {
	return func(
		server any, ctx context.Context, read func(any) error, intercept grpc.UnaryServerInterceptor,
	) (any, error) {
		if c := Of(ctx); c != nil && c.awaitRefusal(ctx) {
			c.leave()
			return nil, ErrFull
		}
		return serve(server, ctx, read, intercept)
	}
}

// awaitRefusal waits until the room has judged the request, and reports whether it has refused it.
func (c *Call) awaitRefusal(ctx context.Context) bool {
	select {
	case <-c.judged:
	case <-ctx.Done():
	}
	return c.locked(func() bool { return c.refused })
}

// noteJudged ends awaitRefusal. The length of the request has arrived, or the client has ended without one.
func (c *Call) noteJudged() {
	select {
	case c.judged <- struct{}{}:
	default:
	}
}
