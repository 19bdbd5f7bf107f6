// Package checks tests the files of deploy/ without Docker and Kubernetes.
//
// Each file is read by the parser or the types of its own tool, strictly. With the build tag containers, the
// image is also built by its steps, and the clusters run: each process as its user, in a root directory with
// nothing but the image, and in a network namespace of its own. That needs root, git, ip of iproute2 and
// systemd-analyze:
//
//	go test -tags containers
package checks
