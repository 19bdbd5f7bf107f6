package redis

import (
	"context"
	"sync/atomic"
	"time"

	"paxon/internal/budget"
)

const (
	// loanStep is the unit of a loan, so that a pipeline does not borrow for each command.
	loanStep = 32 << 10
	// shortLoan is the greatest loan that does not queue behind the longer ones.
	shortLoan = 256 << 10
)

// pool is memory that all connections share. Short loans have a part for themselves.
type pool struct {
	short, long *budget.Budget
	most        int          // The greatest loan. A long one grows only if it can reach that.
	wanted      atomic.Int32 // Connections that wait for a loan.
}

func (p *pool) init(short, long, most int) {
	p.short, p.long, p.most = budget.New(short), budget.New(long), most
}

// loan is what one connection holds of a pool. At most one of its shares holds bytes.
type loan struct {
	short, long budget.Share
	pool        *pool
	coming      int // Bytes that the client has announced. They tell early that a loan will be long.
}

func (p *pool) loan(of *budget.Pace) loan {
	l := loan{short: p.short.Share(shortLoan), long: p.long.Share(p.most), pool: p}
	l.short.Pace, l.long.Pace = of, of
	return l
}

func (l *loan) held() int { return l.short.Held() + l.long.Held() }

// round returns the loan for so many bytes. Two commands at most have the greatest loan, and may need more.
func (l *loan) round(bytes int) int { return min((bytes+loanStep-1)/loanStep*loanStep, l.pool.most) }

// share returns the share for a loan of so many bytes.
func (l *loan) share(to int) *budget.Share {
	if to+l.coming <= shortLoan && l.long.Held() == 0 {
		return &l.short
	}
	return &l.long
}

// try makes the loan cover so many bytes, unless it would have to wait.
func (l *loan) try(bytes int) bool {
	if bytes <= l.held() {
		return true
	}
	to := l.round(bytes)
	return l.moved(l.share(to).TryGrow(to) || l.long.TryGrow(to))
}

// await is try with a wait.
func (l *loan) await(ctx context.Context, bytes int, patience time.Duration) bool {
	l.pool.wanted.Add(1)
	defer l.pool.wanted.Add(-1)
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	to := l.round(bytes)
	return l.moved(l.share(to).Grow(ctx, to))
}

// moved ends the short share once the long one has taken its place, and returns its argument.
func (l *loan) moved(granted bool) bool {
	if l.long.Held() > 0 {
		l.short.Release()
	}
	return granted
}

// spare is try for memory that only makes a connection faster.
func (l *loan) spare(bytes int) bool { return l.pool.wanted.Load() == 0 && l.try(bytes) }

func (l *loan) shrink(bytes int) {
	l.short.Shrink(l.round(bytes))
	l.long.Shrink(l.round(bytes))
}

// end returns all. The memory of a client that has stalled goes to those that came last.
func (l *loan) end(stalled bool) {
	if stalled {
		l.short.Forfeit()
		l.long.Forfeit()
	}
	l.shrink(0)
}
