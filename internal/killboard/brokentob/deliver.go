package brokentob

import (
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// deliver is tob.Parts.Deliver.
type deliver = func(l register.Instance, batch register.Value)

// delivering changes what a variant delivers. Change gets each batch in the place of sound.
func delivering(
	v seasons.Variant, change func(self process.ID, l register.Instance, batch register.Value, sound deliver),
) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) {
		self, sound := parts.Net.Self(), parts.Deliver
		parts.Deliver = func(l register.Instance, batch register.Value) { change(self, l, batch, sound) }
	})
}

// frames are the frames of the messages in a batch.
func frames(batch register.Value) [][]byte {
	var all [][]byte
	for m := range tob.Unpack(batch) {
		all = append(all, tob.AppendFrame(nil, m))
	}
	return all
}

// deliversTwice delivers the first message of each batch once more at its end.
func deliversTwice(v seasons.Variant) seasons.Variant {
	return delivering(v, func(_ process.ID, l register.Instance, batch register.Value, sound deliver) {
		all := frames(batch)
		sound(l, slices.Concat(append(all, all[:min(1, len(all))]...)...))
	})
}

// drops makes p1 deliver no message that is alone in its batch.
func drops(v seasons.Variant) seasons.Variant {
	return delivering(v, func(self process.ID, l register.Instance, batch register.Value, sound deliver) {
		if self == 1 && len(frames(batch)) == 1 {
			batch = nil
		}
		sound(l, batch)
	})
}

// invents delivers one more message after each batch, which no process has broadcast.
func invents(v seasons.Variant) seasons.Variant {
	return delivering(v, func(_ process.ID, l register.Instance, batch register.Value, sound deliver) {
		m := tob.Broadcast{Client: tob.Client{Process: 1}, Sequence: 1, Payload: []byte("invented")}
		sound(l, tob.AppendFrame(slices.Concat(frames(batch)...), m))
	})
}

// skips leaves out every fifth instance.
func skips(v seasons.Variant) seasons.Variant {
	return delivering(v, func(_ process.ID, l register.Instance, batch register.Value, sound deliver) {
		if l%5 != 0 {
			sound(l, batch)
		}
	})
}

// reorders makes p1 deliver the messages of a batch in reverse order.
func reorders(v seasons.Variant) seasons.Variant {
	return delivering(v, func(self process.ID, l register.Instance, batch register.Value, sound deliver) {
		all := frames(batch)
		if self == 1 {
			slices.Reverse(all)
		}
		sound(l, slices.Concat(all...))
	})
}

// reordersAlike makes all processes deliver the messages of a batch in reverse order. Among them are
// messages of one client.
func reordersAlike(v seasons.Variant) seasons.Variant {
	return delivering(v, func(_ process.ID, l register.Instance, batch register.Value, sound deliver) {
		all := frames(batch)
		slices.Reverse(all)
		sound(l, slices.Concat(all...))
	})
}

// shifts delivers every batch one instance after the position that the callers get.
func shifts(v seasons.Variant) seasons.Variant {
	return delivering(v, func(_ process.ID, l register.Instance, batch register.Value, sound deliver) {
		sound(l+1, batch)
	})
}
