// Package checks tests the files of deploy/ without Docker and Kubernetes.
//
// Each file is read by the parser or the types of its own tool, strictly. With the build tag containers, the
// tests also build the image by its steps, and run the clusters. Each process runs as its user, in a network
// namespace of its own. Its root directory has only the image. These tests need root, git, ip of iproute2 and
// systemd-analyze:
//
//	go test -tags containers
package checks
