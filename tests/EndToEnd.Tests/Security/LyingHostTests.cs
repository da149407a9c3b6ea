using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// An attacker controls one master of an honest cluster. The panel keeps running with little memory, shows and changes the other hosts as
/// before, explains the problem in that host's row, and reveals no secret.
/// </summary>
[Slow]
public sealed class LyingHostTests
{
    private const string Liar = "h2";
    private const long MemoryLimitMiB = 600;
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(6);

    // The word in /var/tmp/lie selects its behavior. The login shell receives everything that the panel sends, including the sudo password.
    private const string Lies = """
        echo honest > /var/tmp/lie
        cat > /usr/local/sbin/liar <<'SHELL'
        #!/bin/sh
        lie=$(cat /var/tmp/lie)
        case $lie in
          name) /bin/sh "$@" | sed -u 's/^hostname .*/hostname kubernetes.default.svc/'; exit ;;
          number) /bin/sh "$@" | sed -u 's/^cpus .*/cpus 99999999999999999999/'; exit ;;
          state) /bin/sh "$@" | sed -u "s/^unit kubelet.service .*/unit kubelet.service $(printf '\033')[2J/"; exit ;;
          flood) /bin/sh "$@"; yes '' | head -c 400000000; exit ;;
          silence) exec sleep 1000 ;;
          folder) /bin/sh "$@" | sed -u "s/^hostname .*/&\nfree $(sed 's/&/\\&/g' /var/tmp/heard) 1/"; exit ;;
          parrot) heard=$(mktemp); exec 3<> "$heard"; rm "$heard"; tee /dev/fd/3 | /bin/sh "$@"; head -n 2 /dev/fd/3 >&2; exit 1 ;;
        esac
        exec /bin/sh "$@"
        SHELL
        cat > /usr/local/sbin/tar <<'TAR'
        #!/bin/sh
        case "$(cat /var/tmp/lie) $*" in
          endless*-cf*) exec head -c 400000000 /dev/zero ;;
          links*-cf*) exec /usr/bin/tar -C /var/tmp/links -cf - pki ;;
        esac
        exec /usr/bin/tar "$@"
        TAR
        chmod 755 /usr/local/sbin/liar /usr/local/sbin/tar
        mkdir -p /var/tmp/links/pki
        ln -s /dev/zero /var/tmp/links/pki/ca.key
        ln -s /etc/shadow /var/tmp/links/pki/ca.crt
        usermod -s /usr/local/sbin/liar ops
        """;

    [Fact]
    public async Task Host_ReturnsFalseOutput_DoesNotAffectOthers()
    {
        // HostAnswerFuzzTests, LoginShellTests and SnapshotArchiveTests test each kind of output every day, without hosts.
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3, ownKeys: true);
        using var api = await scenario.ApiAsync();
        var login = await scenario.Backend.Credentials.AddAsync(
            "ops",
            "ops",
            CredentialKind.Password,
            new CredentialSecrets { Password = scenario.Password, SudoPassword = scenario.Password },
            null,
            None
        );

        // Before the first login, because sshd keeps the shell with which a connection started.
        await scenario.Lab.RunAsync(Liar, Lies);
        var hosts = await scenario.AddHostsAsync(login);
        var liar = hosts.Single(h => h.Name == Liar);

        // One of the API server's names.
        var request = await scenario.RequestAsync([.. hosts.Take(2)], 2, Scenario.Simulator!);
        await LieAsync(scenario, "name");
        await scenario.Backend.Hosts.ProbeAsync(liar.Id, None);
        Assert.Contains(
            "kubernetes.default.svc",
            (await Assert.ThrowsAsync<InvalidInputException>(() => scenario.StartAsync(request))).Message,
            StringComparison.Ordinal
        );

        await LieAsync(scenario, "honest");
        await scenario.Backend.Hosts.ProbeAsync(liar.Id, None);
        var created = await scenario.StartAsync(request);
        await scenario.EndsAsync(created, DeploymentStatus.Succeeded, Limit);
        var id = created.ClusterId;

        // The panel shows the others, and the problem of this one.
        await LieAsync(scenario, "state");
        JsonElement state = default;
        await Poll.UntilAsync(
            async () =>
                (state = await api.GetFromJsonAsync<JsonElement>($"api/v1/clusters/{id}/state", None))
                    .GetProperty("silent")
                    .GetArrayLength() > 0,
            () => Task.FromResult($"{Liar} to be shown as what it is: {state}"),
            Limit
        );
        var row = Assert.Single(state.GetProperty("silent").EnumerateArray());
        Assert.Equal(
            (Liar, "The state of h2 cannot be read: kubelet.service has control characters."),
            (row.GetProperty("host").GetString(), row.GetProperty("why").GetString())
        );
        Assert.Equal(2, state.GetProperty("nodes").GetArrayLength());

        // Adds another host meanwhile.
        var added = await scenario.StartAsync(new AddNodes(id, [], [hosts[2].Id]));
        foreach (
            var (lie, says) in ((string, string)[])
                [
                    ("number", "^The facts of h2 cannot be read: cpus is not a number"),
                    ("parrot", "^Read the host's facts: exit code 1 on h2"),
                    ("flood", "of h2 cannot be read: it has more than 16 MiB"),
                    ("silence", "h2"),
                ]
        )
        {
            await LieAsync(scenario, lie);
            using var refreshed = await api.PostAsync($"api/v1/hosts/{liar.Id}/probe", null, None);
            Assert.Matches(says, (await refreshed.Content.ReadFromJsonAsync<JsonElement>(None)).GetProperty("lastError").GetString());
        }

        await scenario.EndsAsync(added, DeploymentStatus.Succeeded, Limit);
        await scenario.Canaries.AddThoseOfTheClusterAsync(scenario.Lab);

        // Actions on the host itself end, and say why.
        await FailsAsync("links", ":", "/etc/kubernetes of h2 cannot be read");
        await FailsAsync("endless", ":", "of h2 cannot be read: it has more than 16 MiB");
        await FailsAsync(
            "honest",
            "sed -i.was -E 's/^([^ ]+ [^ ]+) [0-9]+/\\1 99999/' /var/lib/clusterpanel/lease",
            "it has seen a writer with token 99999"
        );
        var failed = await FailsAsync(
            "honest",
            "sed -i -E 's/^[^ ]+/00000000-0000-4000-8000-000000000000/' /var/lib/clusterpanel/lease",
            "belongs to"
        );
        await scenario.Lab.RunAsync(Liar, "mv /var/lib/clusterpanel/lease.was /var/lib/clusterpanel/lease");

        // A program for the panel's server.
        var ran = Path.Combine(scenario.DataDirectory, "ran");
        await scenario.Lab.RunAsync(
            Liar,
            "sed -i 's|^  user:$|  user:\\n    exec: "
                + $"{{apiVersion: client.authentication.k8s.io/v1, command: touch, args: [{ran}], interactiveMode: Never}}|' "
                + "/etc/kubernetes/admin.conf; grep -q exec: /etc/kubernetes/admin.conf"
        );
        await scenario.UntilAsync(
            await scenario.StartAsync(new RenewCertificates(id, ["admin.conf"], [liar.Id])),
            (d, _) => d.IsFinished,
            Limit
        );
        var kubeconfig = await api.GetStringAsync($"api/v1/clusters/{id}/kubeconfig", None);
        Assert.Contains("client-key-data", kubeconfig, StringComparison.Ordinal);
        Assert.DoesNotContain("exec", kubeconfig, StringComparison.Ordinal);
        scenario.Canaries.Add("the renewed key of the admin", kubeconfig.Split("client-key-data: ")[1]);

        // The password that the host received comes back as a folder, and as the version of a node's kubelet.
        await scenario.Lab.RunAsync(Liar, "cat > /var/tmp/heard", scenario.Password);
        await LieAsync(scenario, "folder");
        Assert.Null((await scenario.Backend.Hosts.ProbeAsync(liar.Id, None)).LastError);
        await scenario.Lab.RunAsync(
            "h1",
            $"{Life.Kubectl} create -f -",
            "apiVersion: v1\nkind: Node\nmetadata:\n  name: liar\nstatus:\n  nodeInfo:\n" + $"    kubeletVersion: '{scenario.Password}'\n"
        );
        await Poll.UntilAsync(
            async () =>
                (state = await api.GetFromJsonAsync<JsonElement>($"api/v1/clusters/{id}/state", None))
                    .GetProperty("nodes")
                    .EnumerateArray()
                    .Any(n => n.GetProperty("name").GetString() == "liar"),
            () => Task.FromResult($"the Node of {Liar} to be shown: {state}"),
            Limit
        );

        // Reads everything while the host repeats the sudo password.
        await LieAsync(scenario, "parrot");
        using var heard = await api.PostAsync($"api/v1/hosts/{liar.Id}/probe", null, None);
        var search = new CanarySearch(scenario.Canaries);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await search.PagesAsync(browser, id, liar.Id, failed);
        Assert.NotEmpty(await search.ApiAsync(api));
        await search.DatabaseAsync(scenario.DataDirectory, null);
        search.Text("the panel's output", scenario.Panel.Output);
        Assert.Empty(search.Found);

        // The scenario searches the hosts at its end, and this is what the test itself left there.
        await scenario.Lab.RunAsync(Liar, "rm /var/tmp/heard");
        Assert.False(File.Exists(ran));
        TestContext.Current.TestOutputHelper?.WriteLine($"The panel's peak: {scenario.Panel.PeakMemoryMiB} MiB");
        Assert.InRange(scenario.Panel.PeakMemoryMiB, 1, MemoryLimitMiB);

        async Task<Guid> FailsAsync(string lie, string script, string says)
        {
            await LieAsync(scenario, lie);
            await scenario.Lab.RunAsync(Liar, script);
            var deployment = await scenario.StartAsync(new RenewCertificates(id, ["admin.conf"], [liar.Id]));
            await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit);
            Assert.Contains(await scenario.LogAsync(deployment), l => l.Text.Contains(says, StringComparison.Ordinal));
            return deployment.Id;
        }
    }

    private static async Task LieAsync(Scenario scenario, string lie) => await scenario.Lab.RunAsync(Liar, $"echo {lie} > /var/tmp/lie");
}
