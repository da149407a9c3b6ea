using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Real clusters that a script of the lab has made without the panel.</summary>
[Slow]
public sealed class AdoptionTests
{
    // All but logs, and the data of running programs.
    private const string Files = """
        find / -xdev \( -path /var/log -o -path /var/lib/etcd -o -path /var/lib/containerd -o -path /var/lib/docker \
          -o -path /var/lib/dockershim -o -path /var/lib/cni -o -path /var/lib/kubelet/pods -o -path /var/lib/systemd -o -path /tmp \
          -o -path /etc/cni \) -prune -o -type f -printf '%p %s %T@\n' | sort
        """;

    private const string Layout = """
        cat /etc/hosts; grep -h server: /etc/kubernetes/*.conf; ls /etc/systemd/system /etc/systemd/system/kubelet.service.d
        cat /etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env 2> /dev/null | sha256sum
        """;

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public Task OneMaster_WithExpiredCertificates_IsAdoptedRevivedAndRestored() =>
        ReviveAsync("plain", 2, "Load balancing: +none: .*fewer than three masters.*apt-mark hold");

    [Fact]
    public Task Keepalived_WithExpiredCertificates_IsAdoptedRevivedAndRestored() =>
        ReviveAsync("keepalived", 4, @"API endpoint: +https://[0-9.]+\.200:8443\nLoad balancing: +haproxy, keepalived");

    [Fact]
    public async Task Sealos3_InTheBrowser_IsAdoptedRenewedRestoredAndRemoved()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var lab = await CreateAsync(scenario, "sealos3", await RealPackage.WithDockerAsync("1.17"));
        var master = await scenario.AddHostAsync("h1", await scenario.RootPasswordAsync());
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var (page, found, files) = (browser.Page, await OnAllAsync(lab, Layout), await OnAllAsync(lab, Files));

        await page.GotoAsync("/clusters");
        await browser.Link("Adopt a cluster").ClickAsync();
        await page.GetByRole(Microsoft.Playwright.AriaRole.Combobox, new() { Name = "Master" }).SelectOptionAsync(master.Id.ToString());
        await browser.Button("Read the cluster").ClickAsync();
        await browser.Button("Add their hosts").WaitForAsync();
        await browser.ShootAsync("adopt-missing", whole: true);
        await browser.Button("Add their hosts").ClickAsync();
        await browser.Button("Approve all 1").ClickAsync();
        await page.GetByText("1 of 1 done").WaitForAsync();
        await browser.Button("Close").Last.ClickAsync();
        await page.GetByText("lvscare, 10.103.97.2").WaitForAsync();
        await page.GetByText("TTLAfterFinished").WaitForAsync();
        Assert.Equal(0, await page.GetByText("No API server responds").CountAsync());
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("legacy");
        await browser.ShootAsync("adopt-report", whole: true);
        await browser.Button("Adopt cluster").ClickAsync();
        await page.GetByText("Adopted from Sealos 3").WaitForAsync();

        var doctor = await DoctorAsync(scenario, api);
        await doctor.IsHealthyAsync();
        await AreUnchangedAsync(lab, files);
        await browser.ShootAsync("adopt-cluster", whole: true);
        Assert.Contains("does not replace a CA", await SucceedsAsync(doctor, "renew", "--yes"), StringComparison.Ordinal);
        await IsRestoredAsync(scenario, doctor);
        await lab.RunAsync("h2", "kubectl --kubeconfig /dev/stdin get secret kept", await SucceedsAsync(doctor, "kubeconfig"));
        Assert.Equal(found, await OnAllAsync(lab, Layout));
        browser.AssertClean();

        await scenario.Backend.Clusters.DeleteAsync(doctor.Id, None);
        await lab.RunAsync("h1", $"{Life.Kubectl} wait --for condition=Ready nodes --all");
    }

    private static async Task ReviveAsync(string layout, int nodes, string expected)
    {
        await using var scenario = await Scenario.BeginAsync(nodes);
        using var api = await scenario.ApiAsync();
        var lab = await CreateAsync(scenario, layout, await RealPackage.OfAsync("1.33"));
        var found = await OnAllAsync(lab, Layout);
        await BadDay.ExpireAllAsync(lab, nodes);
        await lab.DoAsync("reboot", "h1");
        var files = await OnAllAsync(lab, Files);
        var user = new Doctor(scenario, api, Guid.Empty);
        string[] adopt = ["adopt", "--master", lab.Hosts[0].Address, "--pk", await KeyAsync(), "--accept-new-host-keys"];

        var report = await SucceedsAsync(user, [.. adopt, "--dry-run"]);

        Assert.Matches($@"(?s)Made by: +kubeadm\nKubernetes: +v1\.33.*{expected}", report);
        Assert.Matches($@"(?s)h1 +master.*h{nodes} +worker.*expired on.*No API server responds", report);
        Assert.Empty(await scenario.Backend.Clusters.ListAsync(None));

        await SucceedsAsync(user, [.. adopt, "--yes"]);

        await AreUnchangedAsync(lab, files);
        var doctor = await DoctorAsync(scenario, api);
        await doctor.FindsAsync("^h.: the certificate in .* expired", "RenewCertificates");
        await doctor.NoteAsync($"renewed in {await doctor.HealsAsync():0} s");
        await doctor.IsHealthyAsync();
        await lab.RunAsync("h1", "kubectl --kubeconfig /root/.kube/config get nodes");
        await IsRestoredAsync(scenario, doctor);
        Assert.Equal(found, await OnAllAsync(lab, Layout));
        var (code, refusal) = await doctor.RunAsync("clean", "--all", "-f");
        Assert.True(code != 0 && refusal.Contains("was adopted", StringComparison.Ordinal), refusal);
    }

    private static async Task<LabHosts> CreateAsync(Scenario scenario, string layout, string package)
    {
        await LabPackage.MakeAsync("real/by-kubeadm", layout, package);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");
        return scenario.Lab;
    }

    private static async Task IsRestoredAsync(Scenario scenario, Doctor doctor)
    {
        await scenario.Backend.Backups.CreateRecoveryKeyAsync(None);
        await SucceedsAsync(doctor, "backups", "create");
        var backup = Assert.Single(await scenario.Backend.Backups.ListAsync(doctor.Id, None));
        Assert.NotNull(backup.VerifiedAt);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete secret kept");

        await SucceedsAsync(doctor, "backups", "restore", $"{backup.Id}", "--yes");

        Assert.Equal("b", await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get secret kept -o 'jsonpath={{.data.a}}' | base64 -d"));
        await doctor.IsHealthyAsync();
    }

    private static async Task AreUnchangedAsync(LabHosts lab, string[] before) =>
        Assert.All((await OnAllAsync(lab, Files)).Zip(before), host =>
        {
            var (now, then) = (host.First.Split('\n'), host.Second.Split('\n'));
            Assert.Empty(now.Except(then).Concat(then.Except(now)));
        });

    private static async Task<string> SucceedsAsync(Doctor user, params string[] command)
    {
        var (code, output) = await user.RunAsync(command);
        Assert.True(code == 0, output);
        return output;
    }

    private static async Task<Doctor> DoctorAsync(Scenario scenario, HttpClient api) =>
        new(scenario, api, Assert.Single(await scenario.Backend.Clusters.ListAsync(None)).Id);

    private static Task<string> KeyAsync() => LabPackage.MakeAsync("hosts", "key");

    private static Task<string[]> OnAllAsync(LabHosts lab, string script) =>
        Task.WhenAll(lab.Hosts.Select(h => lab.RunAsync(h.Name, script)));
}
