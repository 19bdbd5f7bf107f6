package footprint

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// ofStore returns the formula with the store's row.
func ofStore(t *testing.T) formula {
	t.Helper()
	const page, row = "docs/operations.md", `\| the \[store\].*`
	f := manual(t)
	f.plain = number(t, page, row+`\| (\d+) KiB`) * kib
	f.secure = number(t, page, row+`, (\d+) KiB with TLS`) * kib
	f.budgets = number(t, page, row+`\| (\d+) MiB`) * mib
	return f
}

func TestThePodOfTheStoreFitsTheFormula(t *testing.T) {
	const pod = "deploy/kubernetes/store.yaml"
	f, connections := ofStore(t), number(t, pod, `PAXON_REDIS_CONNECTIONS: "(\d+)"`)
	resident := number(t, pod, `GOMEMLIMIT: (\d+)MiB`) * mib
	orderedPayload := number(t, "docs/store.md", `may write (\d+) MiB of keys`) * mib
	keys := number(t, pod, `with (\d+) MiB of keys`) * mib
	require.Equal(t, []string{"ordered"}, find(t, pod, `PAXON_ENGINE: (\w+)`))
	live := f.liveWith(number(t, pod, `replicas: (\d+)`), connections, orderedPayload) + keys
	require.LessOrEqual(t, live*5/4, resident)
	require.LessOrEqual(t, resident+connections*f.kernel, number(t, pod, `limits: \{memory: (\d+)Gi`)<<30)

	// The file has a comment with the figures for registers, whose log is only the base.
	live = f.base + connections*f.secure + f.budgets + keys
	resident = number(t, pod, `registers, (\d+)MiB here`) * mib
	require.LessOrEqual(t, live*5/4, resident)
	require.LessOrEqual(t, resident+connections*f.kernel, number(t, pod, `a limit of (\d+)Gi`)<<30)
}
