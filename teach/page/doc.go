// Package page is the front end of the teaching page, and brings it to a browser.
//
//	Uses      teach for the content; the go command, unless a release has the engine built in
//	Used by   paxon teach, paxon lab
//
//	Engine   a WebAssembly program that calls wasm.Serve
//	Site     an engine with its content; Write makes a folder of it that works offline
//	Server   a site on 127.0.0.1
//
// A site has these files:
//
//	index.html, page.js, page.css   the front end, bundled from src into dist
//	content.js                      sets paxonContent, a teach.Content with translated titles and summaries
//	chapters.js                     sets paxonChapters: the chapters' texts, and the first screen's run
//	engine.js                       sets paxonEngine, the loader of the programs
//	NOTICES.txt                     the licences of Go and of the libraries
//
// The first screen needs no more. The page loads a program when it needs it: chapters.wasm for the chapters,
// and paxon.wasm for all else. A folder has them packed, in chapters.wasm.js and paxon.wasm.js.
//
// A Server also answers these requests:
//
//	GET NAME.wasm         a program
//	GET paxon-teach.zip   the folder
//	GET changes           an event stream with each version of the site, if Watch is set
//	POST hint?n=1         reports that a hint was opened
package page
