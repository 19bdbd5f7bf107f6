//go:build hunt && linux

package live

import (
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// guestInit is the first program of the guest. It exports an ext4 by NFS 4 at 10.9.0.1. It makes the network
// namespaces n1 to n3, with the addresses 10.9.N.2 behind the interfaces v1 to v3. Then it runs a command.
const guestInit = `#!/tools/busybox sh
set -e
/tools/busybox mkdir -p /bin /proc /sys /dev /tmp /srv /run /etc /var/run /var/lib/nfs/v4recovery
/tools/busybox --install -s /bin
export PATH=/tools:/bin
mount -t proc none /proc; mount -t sysfs none /sys; mount -t devtmpfs none /dev; mount -t tmpfs none /tmp
for module in /modules/*; do insmod $module; done
mount -t ext4 /dev/vda /srv; mount -t nfsd none /proc/fs/nfsd; ln -s /proc/mounts /etc/mtab

ip=/tools/ip # That of busybox knows no namespaces.
$ip link set lo up; $ip address add 10.9.0.1/32 dev lo
for p in 1 2 3; do
	$ip netns add n$p; $ip link add v$p up type veth peer name e netns n$p
	$ip address add 10.9.$p.1/24 dev v$p
	$ip -n n$p -batch - <<-END
		link set lo up
		link set e up
		address add 10.9.$p.2/24 dev e
		route add default via 10.9.$p.1
	END
done

echo 'hosts: files' > /etc/nsswitch.conf; touch /var/lib/nfs/etab /var/lib/nfs/rmtab
echo '/srv *(rw,sync,insecure,fsid=0,no_root_squash,no_subtree_check)' > /etc/exports
exportfs -r; rpc.mountd -N 3
cd /proc/fs/nfsd
echo 10 > nfsv4gracetime; echo '-3 +4' > versions; echo 'tcp 2049' > portlist; echo 8 > threads
echo Y > v4_end_grace

cd /; uname -sr
%s || true
poweroff -f
`

// runInGuest runs this test again in an emulated machine without a network card.
//
// The guest's clock counts its instructions. So neither the emulation nor a loaded host lets a cache expire,
// or makes a disk seem to hang.
func runInGuest(t *testing.T) {
	t.Helper()
	if runtime.GOARCH != "amd64" {
		t.Fatal(notRun + "amd64")
	}
	needPrograms(t, "qemu-system-x86_64", "busybox", "exportfs", "rpc.mountd", "ip", "modprobe", "mkfs.ext4")
	kernels, _ := filepath.Glob("/boot/vmlinuz-*") // The pattern is valid.
	if len(kernels) == 0 {
		t.Fatal(notRun + "a kernel in /boot, such as that of linux-image-cloud-amd64")
	}
	kernel, dir := slices.Max(kernels), t.TempDir()
	for name, source := range guestFiles(t, strings.TrimPrefix(kernel, "/boot/vmlinuz-")) {
		write(t, filepath.Join(dir, "root", name), read(t, source))
	}
	_, subtests, _ := strings.Cut(flag.Lookup("test.run").Value.String(), "/")
	test := fmt.Sprintf("%s=guest %s=/tools tests -test.v -test.run '^%s$/%s' -seed %d",
		roleVariable, workVariable, t.Name(), subtests, *seed)
	write(t, filepath.Join(dir, "root", "init"), fmt.Sprintf(guestInit, test))
	shell(t, `cd "$1/root"; chmod -R +x .; find . | busybox cpio -o -H newc > ../initrd
		mkfs.ext4 -q ../disk 512M`, dir)
	qemu := exec.CommandContext(t.Context(), "qemu-system-x86_64", "-accel", "tcg", "-icount", "shift=1",
		"-m", "2G", "-nodefaults", "-nic", "none", "-display", "none", "-serial", "stdio", "-no-reboot",
		"-drive", "file=disk,format=raw,if=virtio,cache=unsafe", "-initrd", "initrd", "-kernel", kernel,
		"-append", "console=ttyS0 loglevel=0 panic=-1 mitigations=off cryptomgr.notests")
	var console strings.Builder
	both := io.MultiWriter(&console, t.Output())
	qemu.Dir, qemu.Stdout, qemu.Stderr = dir, both, both
	require.NoError(t, qemu.Run())
	require.True(t, strings.Contains(console.String(), "--- PASS: "+t.Name()+" ("), "the guest has failed")
}

// guestFiles returns the programs, libraries and kernel modules of this machine, by their paths in the guest.
func guestFiles(t *testing.T, release string) map[string]string {
	t.Helper()
	self, err := os.Executable()
	require.NoError(t, err)
	files := map[string]string{}
	for name, program := range map[string]string{
		"tests": self, "paxon": paxon(),
		"busybox": "busybox", "ip": "ip", "exportfs": "exportfs", "rpc.mountd": "rpc.mountd",
	} {
		path, err := exec.LookPath(program)
		require.NoError(t, err)
		files["tools/"+name] = path
		libraries, _ := output(exec.CommandContext(t.Context(), "ldd", path)) // A static program has none.
		for _, library := range regexp.MustCompile(`/\S+`).FindAllString(libraries, -1) {
			files[library] = library
		}
	}
	steps, err := output(exec.CommandContext(t.Context(), "modprobe", "--show-depends", "-S", release, "-a",
		"virtio_pci", "virtio_blk", "crc32c_generic", "ext4", "veth", "nfsd", "nfsv4"))
	need(t, "the modules of Linux "+release, err)
	var modules []string
	for _, step := range regexp.MustCompile(`insmod (\S+)`).FindAllStringSubmatch(steps, -1) {
		if module := step[1]; !slices.Contains(modules, module) {
			modules = append(modules, module)
			files[fmt.Sprintf("modules/%02d-%s", len(modules), filepath.Base(module))] = module
		}
	}
	return files
}

// shell runs a script with arguments, and returns its output.
func shell(t *testing.T, script string, args ...string) string {
	t.Helper()
	args = append([]string{"-ec", script, "sh"}, args...)
	out, err := output(exec.CommandContext(t.Context(), "sh", args...))
	require.NoError(t, err)
	return out
}
