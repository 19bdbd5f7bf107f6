// Package scene has the data that the stage of the teaching page draws. It knows no protocol and no
// simulator, so that any engine can fill it. Its JSON is that of teach/page/src/stage/scene.ts.
package scene
