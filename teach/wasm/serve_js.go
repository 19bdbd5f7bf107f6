package wasm

import (
	"encoding/json"
	"fmt"
	"runtime/debug"
	"sync"
	"syscall/js"
	"time"

	"paxon/teach"
	"paxon/teach/internal/chapters"
	"paxon/teach/internal/living"
)

// Serve answers the page for ever. It defines the function paxonHandle, which takes a teach.Request as JSON
// and returns a teach.Reply as JSON. Its second argument hears of the progress of a search. It also defines
// paxonLearn, which answers the chapters, and paxonLiving, which runs the living log.
func Serve(library teach.Library) {
	debug.SetGCPercent(400) // The heap is small, and a collection stops the page.
	desk := &teach.Desk{Library: library}
	js.Global().Set("paxonHandle", js.FuncOf(func(_ js.Value, args []js.Value) any {
		desk.Progress = func(runs, of int) {
			if len(args) > 1 && runs%50 == 0 {
				args[1].Invoke(runs, of)
			}
		}
		text, _ := json.Marshal(handle(desk, args[0].String())) // A reply has only plain values.
		return string(text)
	}))
	js.Global().Set("paxonLearn", js.FuncOf(func(_ js.Value, args []js.Value) any {
		return chapters.HandleJSON(args[0].String())
	}))
	js.Global().Set("paxonLiving", js.FuncOf(live()))
	select {}
}

// live takes whether to show Raft, the milliseconds that pass, and a server to tap or 0. It returns a
// living.Scene as JSON.
func live() func(js.Value, []js.Value) any {
	begun := sync.OnceValue(living.New)
	return func(_ js.Value, args []js.Value) any {
		log := begun()
		log.Pass(time.Duration(args[1].Int()) * time.Millisecond)
		log.Tap(args[2].Int())
		text, _ := json.Marshal(log.Scene(args[0].Bool())) // A scene has only plain values.
		return string(text)
	}
}

func handle(desk *teach.Desk, request string) (reply teach.Reply) {
	defer func() {
		if r := recover(); r != nil { // Views call the methods of parts, and a learner's may panic.
			reply = teach.Reply{Notice: fmt.Sprint("panic: ", r)}
		}
	}()
	var q teach.Request
	if err := json.Unmarshal([]byte(request), &q); err != nil {
		return teach.Reply{Notice: err.Error()}
	}
	return desk.Handle(q)
}
