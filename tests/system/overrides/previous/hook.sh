until nacre offline --everywhere "$POD_IP:8080" -n public --wait --grace 40 \
  --ignore-down --for 3m --release --reason "pod stops" --server nacre:8848; do
  [ $? != 3 ] || exit 0
  sleep 5
done
