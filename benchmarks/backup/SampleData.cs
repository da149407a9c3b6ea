using System.Globalization;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>Fills the etcd of h1 directly, because the API server would keep a copy of everything in its memory.</summary>
internal static class SampleData
{
    // Each value has 96 kB: three quarters of the cluster's own objects, and random bytes for what is encrypted or compressed. It exceeds
    // gzip's window, so repeating it gains nothing.
    private const string Add = $$"""
        set -e
        cd /etc/kubernetes/pki/etcd
        [ -e /tmp/value ] || {
          {{Life.Kubectl}} get pods,nodes,configmaps,events,clusterroles -A -o json | tr -d ' \n' | head -c 72000
          head -c 24000 /dev/urandom
        } | base64 -w 0 > /tmp/value
        value=$(cat /tmp/value)
        batch=$(date +%s%N)
        for request in $(seq 10); do
          for n in $(seq 10); do
            printf '{"requestPut":{"key":"%s","value":"%s"} }\n' "$(printf "/registry/samples/$batch-$request-$n" | base64 -w 0)" "$value"
          done | { printf '{"success":['; paste -s -d ,; echo ']}'; } |
            curl -sSf -o /dev/null --cacert ca.crt --cert server.crt --key server.key --data-binary @- https://127.0.0.1:2379/v3/kv/txn
        done
        curl -sSf --cacert ca.crt --cert server.crt --key server.key -d '{}' https://127.0.0.1:2379/v3/maintenance/status |
          sed 's/.*"dbSize": *"\([0-9]*\)".*/\1/'
        """;

    /// <returns>The size of the database, in bytes.</returns>
    public static async Task<long> FillAsync(LabHosts lab, long bytes)
    {
        var size = 0L;
        while (size < bytes)
        {
            size = long.Parse(await lab.RunAsync("h1", Add), CultureInfo.InvariantCulture);
        }

        return size;
    }
}
