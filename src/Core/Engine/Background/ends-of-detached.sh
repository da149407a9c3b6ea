cd @DIRECTORY@ || exit 1
echo "$(wc -c < out.end) $(cat out.rest) $(wc -c < err.end) $(cat err.rest)"
cat out.end err.end
