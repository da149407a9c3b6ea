using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The lab cannot set the clock, so it signs a cluster's CAs again with their own keys, to end soon.</summary>
internal sealed class ShortAuthorities(LabHosts lab, string[] nodes)
{
    private const string Pki = "/etc/kubernetes/pki";

    private static readonly string[] Names = ["ca", "front-proxy-ca", "etcd/ca"];

    public DateTimeOffset End { get; private set; }

    /// <summary>Replaces all copies. Programs have the short CAs after a reboot.</summary>
    public async Task ShortenAsync(TimeSpan left)
    {
        End = DateTimeOffset.UtcNow + left;
        foreach (var name in Names)
        {
            var old = await lab.RunAsync("h1", $"cat {Pki}/{name}.crt");
            using var authority = CertificateAuthority.Open(new(old, await lab.RunAsync("h1", $"cat {Pki}/{name}.key")));
            var replace = $"""
                [ -e {Pki}/{name}.crt ] || exit 0
                old=$(base64 -w0 {Pki}/{name}.crt); cat > {Pki}/{name}.crt; new=$(base64 -w0 {Pki}/{name}.crt)
                for f in /etc/kubernetes/*.conf /root/.kube/config; do [ ! -e $f ] || sed -i "s|$old|$new|" $f; done
                [ {name} = ca ] || exit 0
                [ ! -e /etc/clusterpanel/ca.crt ] || cp {Pki}/ca.crt /etc/clusterpanel/ca.crt
                [ $(hostname) != h1 ] ||
                  {Life.Kubectl} -n kube-public get configmap cluster-info -o json | sed "s|$old|$new|" | {Life.Kubectl} replace -f -
                """;
            var certificate = authority.Extend(End);
            await Task.WhenAll(nodes.Select(node => lab.RunAsync(node, replace, certificate)));
        }
    }

    public Task RebootAsync() => Task.WhenAll(nodes.Select(node => lab.DoAsync("reboot", node)));

    public Task PassAsync() =>
        Poll.UntilAsync(() => Task.FromResult(DateTimeOffset.UtcNow > End.AddSeconds(2)), "the end of the CAs", TimeSpan.FromMinutes(15));

    /// <summary>Every certificate on these nodes and in the API's objects is valid for 98 more years.</summary>
    public Task AreLongAsync(params string[] hosts) =>
        Task.WhenAll(
            hosts.Select(host =>
                lab.RunAsync(
                    host,
                    $$"""
                    set -e
                    long() { openssl x509 -noout -enddate |
                      awk -v what="$1" '{ print what, $0 } END { exit NR == 0 || $4 < {{End.Year + 98}} }' >&2; }
                    for f in {{Pki}}/*.crt {{Pki}}/etcd/*.crt /etc/clusterpanel/ca.crt /var/lib/kubelet/pki/kubelet.crt; do
                      [ ! -e $f ] || long $f < $f
                    done
                    ca() { sed -n 's/.*certificate-authority-data: //p' | base64 -d; }
                    for f in /etc/kubernetes/*.conf /root/.kube/config; do [ ! -e $f ] || ca < $f | long $f; done
                    [ -e {{Pki}}/ca.key ] || exit 0
                    {{Life.Kubectl}} -n kube-public get configmap cluster-info -o 'jsonpath={.data.kubeconfig}' | ca | long cluster-info
                    account() { {{Life.Kubectl}} -n default get "$@" --ignore-not-found; }
                    mounted=$(account configmap kube-root-ca.crt -o 'jsonpath={.data.ca\.crt}')
                    [ -n "$mounted" ] || mounted=$(account secrets -o 'jsonpath={.items[0].data.ca\.crt}' | base64 -d)
                    echo "$mounted" | long pods
                    """
                )
            )
        );
}
