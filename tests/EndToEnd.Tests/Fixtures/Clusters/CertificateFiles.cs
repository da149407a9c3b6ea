using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The certificates of a cluster's nodes, as openssl and kubeadm read them.</summary>
internal static partial class CertificateFiles
{
    private const string Kubelet = "/var/lib/kubelet/pki";

    // Only the first master has it, since Kubernetes 1.29.
    private const string SuperAdmin = "super-admin.conf";

    // Every certificate in a file, with its fingerprint and whether it is valid for 98 more years.
    private const string Files = $$"""
        one() {
          ok=short
          if openssl x509 -noout -checkend $((98 * 365 * 86400)) >/dev/null < "$2"; then ok=long; fi
          echo "$1 $ok $(openssl x509 -noout -fingerprint -sha256 < "$2")"
        }
        for f in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt {{Kubelet}}/kubelet-client-current.pem {{Kubelet}}/kubelet.crt; do
          [ ! -e "$f" ] || one "$f" "$f"
        done
        for f in /etc/kubernetes/*.conf /root/.kube/config; do
          [ -e "$f" ] || continue
          sed -n 's/^ *client-certificate-data: *//p' "$f" | base64 -d > /tmp/inside
          [ ! -s /tmp/inside ] || one "$f" /tmp/inside
        done
        """;

    /// <summary>
    /// Asserts that every certificate is valid for 98 more years, in files and as served. Returns the fingerprints by host and file.
    /// </summary>
    public static async Task<Dictionary<string, string>> AreLongAsync(Scenario scenario, string[] masters, string[] workers)
    {
        var found = new Dictionary<string, string>();
        foreach (var host in masters.Concat(workers))
        {
            var lines = (await scenario.Lab.RunAsync(host, Files))
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(l => l.Split(' ', 3))
                .ToList();
            Assert.Equal(masters.Contains(host) ? 16 : 3, lines.Count(l => l[0] != "/etc/kubernetes/" + SuperAdmin));
            Assert.All(lines, l => Assert.True(l[1] == "long", $"{host}: {l[0]}"));
            foreach (var line in lines)
            {
                found[$"{host} {line[0]}"] = line[2];
            }

            var address = scenario.Lab.Hosts.Single(h => h.Name == host).Address;
            foreach (var port in masters.Contains(host) ? new[] { 6443, 2379, 2380, 10250 } : [10250])
            {
                await scenario.Lab.RunAsync(host, $"{Served(address, port)} | openssl x509 -noout -checkend {98L * 365 * 86400}");
            }
        }

        foreach (var master in masters)
        {
            // Certificates in memory have the year that their component sets.
            foreach (var port in (int[])[10257, 10259])
            {
                await scenario.Lab.RunAsync(
                    master,
                    $"{Served("127.0.0.1", port)} > /tmp/served || :; "
                        + $"openssl x509 -noout -checkend {300 * 86400} < /tmp/served; "
                        + $"! openssl x509 -noout -checkend {367 * 86400} < /tmp/served"
                );
            }

            var table = await scenario.Lab.RunAsync(master, "kubeadm certs check-expiration || kubeadm alpha certs check-expiration");
            var years = Residual()
                .Matches(table)
                .Select(m => (Number: int.Parse(m.Groups[1].Value, CultureInfo.InvariantCulture), Unit: m.Groups[2].Value))
                .ToList();
            Assert.Equal(found.ContainsKey($"{master} /etc/kubernetes/{SuperAdmin}") ? 14 : 13, years.Count);
            Assert.All(years, y => Assert.True(y is { Number: >= 98, Unit: "y" }, table));
        }

        return found;
    }

    /// <summary>A command that prints a server's certificate.</summary>
    /// <remarks>A server that requests no client certificate sends an alert after its own certificate.</remarks>
    public static string Served(string address, int port) =>
        $"openssl s_client -connect {address}:{port} -servername apiserver.cluster.local </dev/null 2>/dev/null";

    [GeneratedRegex(@"UTC\s+(?:<invalid>|(\d+)([yd]))", RegexOptions.CultureInvariant)]
    private static partial Regex Residual();
}
