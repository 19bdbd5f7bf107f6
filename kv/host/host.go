package host

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"paxon/internal/hidden"
	"paxon/internal/logqueue"
	"paxon/internal/ports"
	"paxon/kv"
	"paxon/kv/internal/handover"
	"paxon/kv/redis"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/secure"
)

const (
	// membersTime is how long PAXON.MEMBERS waits for a change to be in force.
	membersTime = 10 * time.Second
	// expiryTime is how long one attempt to expire a key may take.
	expiryTime = 10 * time.Second
	// drainTime is how long Close waits for commands in flight.
	drainTime = 2 * time.Second
)

// Process is one process of the store, with its server for clients. Its methods are safe for concurrent
// use.
type Process struct {
	*node.Registers // Nil with another engine than DefaultEngine.

	engine  engine
	server  *redis.Server
	backups *backups
	monitor *api.Server // Nil without Config.Metrics.
	log     logqueue.Logger

	lifetimes   handover.Server
	stopKeeping func() // See handover.Keep. The engine must still be open.

	stop    context.CancelFunc // Ends base, and with it the expiry of keys.
	running sync.WaitGroup
	base    context.Context

	redisTLS, passwords *secure.Watch // Nil without files.
}

// Open starts a process, which the caller closes. The error is a *node.ConfigError, another one of the
// engine's Open, or says why a server cannot listen.
//
// Open asks the peers for the remaining lifetimes of keys before it serves. It waits up to 2 s for a peer
// that is silent.
func Open(config Config) (_ *Process, err error) {
	if err := config.Check(); err != nil {
		return nil, err
	}
	if err := config.CheckExposure(); err != nil {
		return nil, err
	}
	if err := config.checkEngineNamed(); err != nil {
		return nil, err
	}
	if config.Logger == nil {
		log, err := node.NewLogger(config.Log, config.LogFormat)
		if err != nil {
			return nil, err // Unreachable: Check has parsed both.
		}
		config.Logger = logqueue.Own(log)
	}
	log := logqueue.Wrap(config.Logger)
	config.Logger = log // The engine shares this queue.
	p := &Process{log: log.With("process", config.Process.String())}
	defer p.log.Queue.Settle()
	serving, err := p.serverOf(config)
	if err != nil {
		return nil, err
	}
	if p.engine, err = p.openEngine(config); err != nil {
		return nil, err
	}
	hidden.Get(p.engine.monitor).Inquiries.Compare(config.compared())
	p.base, p.stop = context.WithCancel(context.Background())
	expiry := kv.NewExpiry(p.engine.Engine, expiryTime, p.log)
	expiry.UseClocks(func() kv.Clocks { return handover.Clocks(p.engine.peers) })
	p.stopKeeping = handover.Keep(config.Dir, expiry, p.log)
	p.lifetimes.Offer(expiry)
	asked := make(chan struct{})
	p.running.Go(func() { handover.Run(p.base, p.engine.peers, expiry, p.log, func() { close(asked) }) })
	<-asked
	serving.Engine, serving.Expiry, serving.Commands = p.engine.Engine, expiry, p.engine.commands()
	serving.ReadOnly, serving.Await = p.engine.monitor.Gone, p.engine.await
	p.backups = newBackups(config, p.engine, expiry)
	serving.Commands = append(serving.Commands, p.backups.commands(p.base, &p.running)...)
	if p.server, err = redis.Listen(serving); err != nil {
		p.stop()
		p.running.Wait()
		p.stopKeeping()
		return nil, errors.Join(err, p.engine.Close())
	}
	if err := p.serveMetrics(config, expiry); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	p.running.Go(func() { expiry.Run(p.base) })
	p.running.Go(func() {
		stop := secure.Poll(p.redisTLS, p.passwords)
		<-p.base.Done()
		stop()
	})
	p.log.WithField("redis", p.server.Addr().String()).Info("serving")
	return p, nil
}

// maxConnections is how many clients may be connected by default, if there are file descriptors for them.
const maxConnections = 10_000

// serverOf returns the configuration of the server for clients, without an engine. It keeps the watches of
// its files.
func (p *Process) serverOf(c Config) (s redis.Config, err error) {
	s = redis.Config{
		Address: c.Redis, Logger: p.log, Timeout: c.CommandTimeout, SplitCommands: c.SplitCommands,
		Limits:         redis.Limits{Connections: min(c.Complete().RedisConnections, ports.Connections())},
		TrustedNetwork: c.trustsClients(),
	}
	if !c.RedisTLS.IsZero() {
		if s.TLS, p.redisTLS, err = c.RedisTLS.WatchedServer(p.log); err != nil {
			return s, node.AtKey("redisTLS", err)
		}
	}
	passwords, err := secure.NewSecrets(c.passwords(), c.RequirePassFile, p.log)
	if p.passwords = passwords.Watch(); passwords.Required() {
		s.Password = passwords.Allows
	}
	return s, node.AtKey("requirepassFile", err)
}

// passwords returns RequirePass, if it is set.
func (c Config) passwords() []string {
	if c.RequirePass == "" {
		return nil
	}
	return []string{c.RequirePass}
}

// Clients returns the address where the server for clients listens.
func (p *Process) Clients() net.Addr { return p.server.Addr() }

// Close waits up to two seconds for commands in flight, and stops the process. The error is that of the
// engine's Close. It is nil for a process that the cluster has removed, whose Err is node.ErrRemoved.
func (p *Process) Close() error {
	defer p.log.Queue.Drain()
	ctx, cancel := context.WithTimeout(context.Background(), drainTime)
	defer cancel()
	if p.server.Close(ctx) != nil {
		p.log.Warn("stopped while commands were in flight: their outcome is unknown")
	}
	p.stop()
	if p.monitor != nil {
		_ = p.monitor.Close(ctx) // A scrape that is cut off loses nothing.
	}
	p.stopKeeping()
	err := p.engine.Close()
	p.running.Wait()
	if errors.Is(err, node.ErrRemoved) {
		return nil
	}
	return err
}
