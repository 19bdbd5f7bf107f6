# From the root of the repository: docker build --file deploy/docker/Dockerfile --tag paxon .
# paxon-reindex needs a Go before 1.28.
FROM --platform=$BUILDPLATFORM golang:1.27 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
ARG TARGETOS TARGETARCH
RUN CGO_ENABLED=0 GOOS=$TARGETOS GOARCH=$TARGETARCH \
    go build -trimpath -ldflags="-s -w" -o image/ ./cmd/paxon ./cmd/paxon-reindex && mkdir image/volume
RUN bash tools/release --notices --platforms $TARGETOS/$TARGETARCH >image/NOTICES.txt

# The programs, the licences of what they link, and an empty directory: no shell, no libraries.
FROM scratch
COPY --from=build /src/image/paxon /usr/bin/paxon
COPY --from=build /src/image/paxon-reindex /usr/bin/paxon-reindex
COPY --from=build /src/image/NOTICES.txt /usr/share/doc/paxon/NOTICES.txt
COPY --from=build --chown=65532:65532 /src/image/volume /var/lib/paxon
USER 65532:65532
# The storage is below the mount point, which may have a lost+found.
ENV PATH=/usr/bin PAXON_DIR=/var/lib/paxon/data PAXON_LISTEN=:7101
VOLUME /var/lib/paxon
# Links between processes, HTTP, and clients of Redis. The last two need PAXON_API, or PAXON_METRICS and PAXON_REDIS.
# Each needs a credential or PAXON_TRUSTED_NETWORK: see docs/security.md.
EXPOSE 7101 7201 6379
HEALTHCHECK --interval=10s --timeout=5s --start-period=5m CMD ["paxon", "status", "--ready"]
ENTRYPOINT ["paxon"]
CMD ["node"]
