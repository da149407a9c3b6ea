using System.Net;
using ClusterPanel.Core.Access;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The manual's steps for somebody who leaves, on a cluster with all defaults. A real API server gives every refusal.</summary>
[Slow]
public sealed class LeaverTests
{
    private const string NamesAndSubjects = """{range .items[*]}{.metadata.name} {.subjects[*].name}{"\n"}{end}""";
    private const string Run = "run trial --image lab.local/hostgw:1.0";
    private const string WithHostPath = """--overrides '{"spec":{"volumes":[{"name":"root","hostPath":{"path":"/"}}]}}'""";

    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Block_OperatorAndViewerWithAGrant_EndsAllThatThePanelHasIssued()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(1, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var admin = await InitAsync(scenario, api);
        using var ofIgor = await SignUpAsync(scenario, "igor", Role.Operator);
        using var ofVera = await SignUpAsync(scenario, "vera", Role.Viewer);
        var igor = new Doctor(scenario, ofIgor, admin.Id);
        var vera = new Doctor(scenario, ofVera, admin.Id);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        Assert.Contains("requires the role Administrator", (await igor.RunAsync("kubeconfig", "--admin")).Output, StringComparison.Ordinal);
        Assert.Contains("requires the role Operator", (await vera.RunAsync("kubeconfig")).Output, StringComparison.Ordinal);
        await FetchAsync(scenario, igor, "igor");
        await FetchAsync(scenario, admin, "admin", "--admin");
        await GrantAsync(scenario, admin, browser);
        await UseTheGrantAsync(scenario, admin, vera);
        await BindByHandAsync(scenario, admin.Id);
        await LookAsync(browser, admin.Id);

        await BlockAsync(browser, "igor");
        await BlockAsync(browser, "vera");
        foreach (var file in (string[])["igor", "vera"])
        {
            await scenario.UntilHostAsync("h1", $"{Kubectl(file)} -n shop get pods 2>&1 | grep Forbidden", TimeSpan.FromMinutes(1));
        }

        Assert.Equal(
            "shared carol\n",
            await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} -n shop get rolebindings -o 'jsonpath={NamesAndSubjects}'")
        );
        await browser.Button("More for igor").ClickAsync();
        await browser.Page.GetByRole(AriaRole.Menuitem, new() { Name = "Unblock" }).ClickAsync();
        await browser.Button("Unblock account").ClickAsync();
        await Assertions.Expect(browser.Page.GetByText("Blocked", new() { Exact = true })).ToHaveCountAsync(1);
        foreach (var client in (HttpClient[])[ofIgor, ofVera])
        {
            using var response = await client.GetAsync(new Uri("api/v1/clusters", UriKind.Relative), None);
            Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
        }

        await browser.Page.GotoAsync($"/clusters/{admin.Id}/access");
        await browser.Link("Revoke all copies").ClickAsync();
        await browser.Page.GetByText("super-admin.conf").First.WaitForAsync();
        await browser.ShootAsync("revoke-admin-plan");
        await browser.Button("Revoke kubeconfig").ClickAsync();
        await browser.FinishedAsync();
        Assert.Contains("Forbidden", await TryAsync(scenario, "admin", "get nodes"), StringComparison.Ordinal);
        await browser.Page.GotoAsync($"/clusters/{admin.Id}/access");
        await browser.Page.GetByText("no download of the current file").WaitForAsync();
        await admin.IsHealthyAsync();
    }

    private static async Task<Doctor> InitAsync(Scenario scenario, HttpClient api)
    {
        string[] login = ["--pk", await LabPackage.MakeAsync("hosts", "key"), "--accept-new-host-keys", "--yes"];
        string[] init = ["init", "--master", scenario.Lab.Hosts[0].Address, "--pkg-url", await RealPackage.OfAsync("1.34"), .. login];
        await new Doctor(scenario, api, Guid.Empty).SucceedsAsync(init);
        await scenario.Lab.RunAsync(
            "h1",
            $"""
            set -e
            for name in shop blog lab; do {Life.Kubectl} create namespace $name; done
            {Life.Kubectl} -n shop create secret generic word --from-literal=word=made-up-in-shop
            until {Life.Kubectl} -n lab {Run} --privileged; do sleep 1; done
            grep -rqa k8s:enc: /var/lib/etcd
            if grep -rqa made-up-in-shop /var/lib/etcd; then exit 1; fi
            """
        );
        return new(scenario, api, Assert.Single(await scenario.Backend.Clusters.ListAsync(None)).Id);
    }

    private static async Task<HttpClient> SignUpAsync(Scenario scenario, string name, Role role)
    {
        await scenario.Backend.Accounts.AddAsync(name, Canaries.NewPassword(), role, Actor.Panel.Did("account.add", name), None);
        var account = (await scenario.Backend.Accounts.ListAsync(None)).Single(a => a.Name == name);
        var owner = new Actor(account.Id, name, role, null, null);
        var (_, token) = await TokenService.IssueAsync(owner, "own", role, 1, false, scenario.Backend.Tokens, TimeProvider.System, None);
        return new() { BaseAddress = new(scenario.Panel.Address + "/"), DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
    }

    private static async Task GrantAsync(Scenario scenario, Doctor admin, Browser browser)
    {
        string[] grant = ["grant", "vera", "--role", "edit", "--namespace"];
        Assert.Contains("--enforce-baseline", (await admin.RunAsync([.. grant, "shop"])).Output, StringComparison.Ordinal);
        Assert.Matches(
            "(?s)kube-system is exempt.*Privileged pods can run in lab.*trial.*no namespace none",
            (await admin.RunAsync([.. grant, "kube-system,lab,none,shop", "--enforce-baseline"])).Output
        );
        Assert.Empty(await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get namespaces -l pod-security.kubernetes.io/enforce -o name"));

        await browser.Page.GotoAsync($"/clusters/{admin.Id}/access");
        await browser.Button("Add grant").ClickAsync();
        await browser.Page.GetByLabel("Role", new() { Exact = true }).SelectOptionAsync("Edit");
        await browser.Page.GetByLabel("Namespaces", new() { Exact = true }).FillAsync("shop, blog");
        await browser.ShootAsync("grant");
        await browser.Button("Save grant").ClickAsync();
        await browser.Button("Remove the grant of vera").WaitForAsync();
    }

    private static async Task UseTheGrantAsync(Scenario scenario, Doctor admin, Doctor vera)
    {
        foreach (var stronger in (string[])["--role=cluster-admin", "--namespace=default"])
        {
            Assert.Contains("Your grant allows no more", (await vera.RunAsync("kubeconfig", stronger)).Output, StringComparison.Ordinal);
        }

        await FetchAsync(scenario, vera, "wide");
        Assert.Contains("created", await TryAsync(scenario, "wide", Run), StringComparison.Ordinal);
        Assert.Contains("violates PodSecurity", await TryAsync(scenario, "wide", $"-n shop {Run} --privileged"), StringComparison.Ordinal);
        Assert.Contains(
            "violates PodSecurity",
            await TryAsync(scenario, "wide", $"-n shop {Run} {WithHostPath}"),
            StringComparison.Ordinal
        );
        foreach (var command in (string[])["-n default get pods", "get nodes", "label namespace shop pod-security.kubernetes.io/enforce-"])
        {
            Assert.Contains("Forbidden", await TryAsync(scenario, "wide", command), StringComparison.Ordinal);
        }

        await admin.SucceedsAsync("grant", "vera", "--role", "edit", "--namespace", "shop");
        await scenario.UntilHostAsync("h1", $"{Kubectl("wide")} -n shop get pods 2>&1 | grep Forbidden", TimeSpan.FromSeconds(10));
        await FetchAsync(scenario, vera, "vera");
        Assert.Contains("word", await TryAsync(scenario, "vera", "get secrets"), StringComparison.Ordinal);
    }

    private static async Task BindByHandAsync(Scenario scenario, Guid id)
    {
        var subject = (await scenario.Backend.Kubeconfigs.ListAsync(id, None)).Single(k => k.UserName == "igor").Subject;
        var create = $"{Life.Kubectl} -n shop create rolebinding --clusterrole view --user '{subject}'";
        await scenario.Lab.RunAsync("h1", $"{create} own && {create} --user carol shared");
    }

    private static async Task LookAsync(Browser browser, Guid id)
    {
        await browser.Page.GotoAsync($"/clusters/{id}/access");
        await browser.Page.GetByText("These accounts have downloaded").WaitForAsync();
        await browser.ShootAsync("access", whole: true);
        await browser.Page.GotoAsync("/accounts");
    }

    private static async Task BlockAsync(Browser browser, string name)
    {
        await browser.Button($"More for {name}").ClickAsync();
        await browser.Page.GetByRole(AriaRole.Menuitem, new() { Name = "Block" }).ClickAsync();
        await browser.Button("Block account").ClickAsync();
        await Assertions.Expect(browser.Page.GetByRole(AriaRole.Row, new() { Name = name })).ToContainTextAsync("Blocked");
    }

    private static async Task FetchAsync(Scenario scenario, Doctor user, string name, params string[] flags)
    {
        var file = Path.Combine(Directory.CreateTempSubdirectory().FullName, name);
        var said = await user.SucceedsAsync(["kubeconfig", "-o", file, .. flags]);
        Assert.Equal(flags is [], said.Contains("It expires on", StringComparison.Ordinal));
        await scenario.Lab.RunAsync("h1", $"cat > /root/{name}", await File.ReadAllTextAsync(file, None));
        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);
        await scenario.Lab.RunAsync("h1", $"{Kubectl(name)} get pods");
    }

    private static string Kubectl(string file) => $"kubectl --kubeconfig /root/{file}";

    private static Task<string> TryAsync(Scenario scenario, string file, string arguments) =>
        scenario.Lab.RunAsync("h1", $"{Kubectl(file)} {arguments} 2>&1 || :");
}
