package browser_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// packed is the size of some files of the site with brotli, in kB.
func packed(b testing.TB, names ...string) float64 {
	b.Helper()
	return packedAt(b, brotli.BestCompression, names...)
}

// packedAt is packed with a given quality of brotli.
func packedAt(b testing.TB, quality int, names ...string) float64 {
	b.Helper()
	var out bytes.Buffer
	for _, name := range names {
		response, err := http.Get(site + name)
		require.NoError(b, err)
		w := brotli.NewWriterOptions(&out, brotli.WriterOptions{Quality: quality, LGWin: 24})
		_, err = io.Copy(w, response.Body)
		require.NoError(b, err)
		require.NoError(b, w.Close())
		require.NoError(b, response.Body.Close())
	}
	return float64(out.Len()) / 1000
}

// timed presses a key in each of some frames. It lists the milliseconds until the script has changed the
// page, and until the browser has laid it out.
func (p *tab) timed(key string, times int) (script, layout []float64) {
	took := eval[[2][]float64](p, fmt.Sprintf(`(async () => {
		const script = [], layout = [], clock = document.querySelector(".time span");
		while (script.length < %d) {
			await %s;
			const begin = performance.now();
			await new Promise((done) => {
				new MutationObserver((_, o) => done(o.disconnect()))
					.observe(clock, {subtree: true, characterData: true});
				document.body.dispatchEvent(new KeyboardEvent("keydown", {key: %q, bubbles: true}));
			});
			script.push(performance.now() - begin);
			document.body.getBoundingClientRect();
			layout.push(performance.now() - begin);
		}
		return [script, layout];
	})()`, times, frames, key))
	return took[0], took[1]
}

// BenchmarkBudgets prints the sizes and times of the page. It measures once, whatever -benchtime says.
func BenchmarkBudgets(b *testing.B) {
	report := func(what string, values ...float64) {
		slices.Sort(values)
		n := len(values)
		fmt.Printf("%-48s median %7.1f   p95 %7.1f   of %d\n", what, values[n/2], values[n*95/100], n)
	}
	offline := folder(b, paxon, "teach")
	var fresh, again, local []float64
	for range 7 {
		p := open(b, projector, site)
		fresh = append(fresh, eval[float64](p, firstPicture))
		p.do(chromedp.Reload())
		p.await(firstPicture)
		again = append(again, eval[float64](p, firstPicture))
		local = append(local, eval[float64](open(b, projector, offline), firstPicture))
	}
	report("first picture, fresh profile, ms", fresh...)
	report("first picture, reload, ms", again...)
	report("first picture, from a folder, ms", local...)

	busy := []byte("run=fall+spring&level=all&do=elect,r1,b1")
	for n := range 400 {
		busy = fmt.Appendf(busy, ";broadcast,t%dms,r1,p%d,vm%d", 5*n, 1+n%3, n)
	}
	p := open(b, projector, site+"#"+string(busy))
	script, layout := p.timed("ArrowRight", 200)
	report("a step, script, ms", script...)
	report("a step, script and layout, ms", layout...)
	for _, event := range []int{1000, 10_000} {
		p.visit(fmt.Sprintf("%s&at=%d", busy, event+30))
		_, layout = p.timed("ArrowLeft", 11)
		report(fmt.Sprintf("a rewind that replays %d events, ms", event), layout...)
	}

	p.upload("../testdata/counterexample.json")
	report("the link of seven interventions, characters", float64(len(p.link())))
	report("the chapters' wasm, brotli, kB", packed(b, "chapters.wasm"))
	report("wasm, brotli, kB", packed(b, "paxon.wasm"))
	report("chapters, stories, lecture and labs, brotli, kB", packed(b, "content.js", "chapters.js"))
	report("script and style, brotli, kB", packed(b, "page.js", "page.css", "engine.js"))
}
