package labcmd

import (
	"context"
	"os"
	"os/exec"

	"paxon/internal/tooling/child"
)

// goEnvironment keeps the temporary files of the go command in a directory, because a killed one leaves them.
func goEnvironment(dir string) []string {
	return append(os.Environ(), "GOWORK=off", "CGO_ENABLED=0", "GOOS=", "GOARCH=", "GOTMPDIR="+dir,
		"PWD="+dir)
}

func goCommand(ctx context.Context, dir string, args ...string) *exec.Cmd {
	c := child.Command(ctx, dir, "go", args...)
	c.Env = goEnvironment(dir)
	return c
}

// head keeps the beginning of an output.
type head []byte

func (h *head) Write(p []byte) (int, error) {
	const most = 64 << 10
	*h = append(*h, p[:min(len(p), most-len(*h))]...)
	return len(p), nil
}
