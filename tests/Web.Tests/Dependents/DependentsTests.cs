using System.Reflection;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Tests.Fakes;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.AspNetCore.Routing;

namespace ClusterPanel.Web.Tests.Dependents;

/// <summary>
/// Everything that can be deleted or edited, and what depends on it. Each change is refused with the dependents' names, or keeps them
/// working. Pages call the same services, and commands call these routes. docs/deleting.md has the table for users.
/// </summary>
public sealed class DependentsTests(DependentsPanel panel) : IClassFixture<DependentsPanel>
{
    private const string Channel = """{"name":"renamed","kind":"Webhook","clusters":["{prod}"]}""";

    private static readonly Dictionary<string, Row> Table = new()
    {
        ["the package of a cluster"] = new("DELETE /packages/{package}?force=true", Names: "restore nodes: prod."),
        ["the package of a cluster, beside one with other images"] = new("DELETE /packages/{package}", Names: "restore nodes: prod.")
        {
            Before = p => p.AddPackageAsync("flannel", m => m with { Images = [.. m.Images.Skip(1)] }),
        },
        ["the package of a backup"] = new("DELETE /packages/{earlier}", Names: "Backups of prod"),
        ["the package of a build"] = new("DELETE /packages/{queued-basis}?force=true", Names: "1.34")
        {
            Before = p => p.AddBuildAsync("queued"),
        },
        ["a second package of a cluster's version"] = new("DELETE /packages/{second}")
        {
            Before = p => p.AddPackageAsync("second", m => m),
        },
        ["a package's URL, without which hosts get it over SSH"] = new("PUT /packages/{package}/host-address", """{"address":null}"""),
        ["the transfer that has brought a package"] = new("DELETE /packages/incoming/{earlier}") { After = HasEarlierPackageAsync },
        ["the build that has made a package"] = new("DELETE /packages/builds/{earlier}") { After = HasEarlierPackageAsync },
        ["the sources of builds"] = new("PUT /packages/sources", """{"mirrors":["files=https://a.invalid","images=https://a.invalid"]}"""),

        ["a node's host"] = new("DELETE /hosts/{master1}", Names: "cluster prod"),
        ["a host that awaits cleaning"] = new("DELETE /hosts/{left1}", Names: "cluster prod"),
        ["a node's bastion"] = new("DELETE /hosts/{jump}", Names: "worker1"),
        ["a free host"] = new("DELETE /hosts/{spare1}"),
        ["a node's port"] = new("PUT /hosts/{master1}", """{"port":2222}""", "master1 for prod"),
        ["a node's user"] = new("PUT /hosts/{master1}", """{"user":"nobody"}""", "master1 for prod"),
        ["the port of a node's bastion"] = new("PUT /hosts/{jump}", """{"port":2222}""", "jump for prod"),
        ["a node's credential, for one that works"] = new("PUT /hosts/{master2}", """{"credentialId":"{spare}"}"""),
        ["the port of a node that is unreachable already"] = new("PUT /hosts/{worker2}", """{"port":2222}"""),
        ["the port of a free host"] = new("PUT /hosts/{spare2}", """{"port":2222}"""),
        ["a node's host key, for one that it has not presented"] = new(
            "POST /hosts/{master1}/trust",
            $$"""{"fingerprint":"{{MemoryFolder.HostKey}}","replace":true}""",
            "master1"
        ),
        ["the labels of a node's host"] = new("POST /hosts/labels", """{"hostIds":["{master1}"],"add":"rack=1"}"""),

        ["the credential of nodes"] = new("DELETE /credentials/{credential}", Names: "half1, half2, jump"),
        ["the password of nodes"] = new("PUT /credentials/{credential}", """{"password":"mistyped"}""", "prod"),
        ["the user of nodes"] = new("PUT /credentials/{credential}", """{"user":"nobody"}""", "prod"),
        ["the name of a credential"] = new("PUT /credentials/{credential}", """{"name":"renamed"}"""),

        ["a cluster's last verified backup"] = new("DELETE /backups/{last}", Names: "of prod"),
        ["another backup"] = new("DELETE /backups/{another}") { Before = p => p.AddBackupAsync("another", Guid.Empty, isVerified: true) },
        ["the target of a cluster's last verified backup"] = new("DELETE /backups/targets/{far}?force=true", Names: "of prod"),
        ["the target of another backup"] = new("DELETE /backups/targets/{old}", Names: "of prod"),
        ["the target of a schedule"] = new("DELETE /backups/targets/{next}?force=true", Names: "of prod")
        {
            Before = async p =>
                await p.SendAsync("PUT /clusters/{prod}/backups/schedule", $$"""{"targetId":"{{await p.AddTargetAsync("next")}}"}"""),
        },
        ["the folder of a target"] = new("PUT /backups/targets/{far}", DependentsPanel.TargetIn("empty"), "of prod"),
        ["the name of a target"] = new("PUT /backups/targets/{old}", DependentsPanel.TargetIn("old", "renamed")),
        ["a cluster's target and retention"] = new(
            "PUT /clusters/{prod}/backups/schedule",
            $$"""{"targetId":"{{Guid.Empty}}","keepDays":1}"""
        ),
        ["the panel's target"] = new("PUT /backups/schedule", $$"""{"targetId":"{{Guid.Empty}}"}"""),
        ["the recovery key"] = new("POST /backups/recovery-key"),

        ["a cluster with a valid kubeconfig"] = new("DELETE /clusters/{prod}", Names: "of eve"),
        ["a personal kubeconfig"] = new("DELETE /clusters/{prod}/kubeconfigs/{spent}") { Before = p => p.AddKubeconfigAsync("spent") },
        ["a grant"] = new("PUT /clusters/{prod}/grants/maria", """{"namespaces":["shop"]}""") { Before = AddGrantAsync },
        ["a grant, for good"] = new("DELETE /clusters/{prod}/grants/maria") { Before = AddGrantAsync },
        ["the stored kubeconfig, which masters have too"] = new("DELETE /clusters/{prod}/kubeconfig"),
        ["a node in place of a lost host"] = new("POST /clusters/{prod}/nodes/master1/give-up", Names: "master1", Status: 400),

        ["a channel"] = new("PUT /notifications/channels/{edited}", Channel) { Before = p => p.AddChannelAsync("edited") },
        ["a channel, for good"] = new("DELETE /notifications/channels/{deleted}") { Before = p => p.AddChannelAsync("deleted") },
        ["a cluster's mute"] = new("PUT /clusters/{prod}/mute", """{"minutes":1}"""),
        ["the end of a cluster's mute"] = new("DELETE /clusters/{prod}/mute"),

        ["the last administrator"] = new("DELETE /accounts/{maria}", Names: "administrator") { Before = RememberAdministratorAsync },
        ["the role of the last administrator"] = new("PUT /accounts/{maria}", """{"role":"Viewer","blocked":false}""", "administrator")
        {
            Before = RememberAdministratorAsync,
        },
        ["another account"] = new("DELETE /accounts/{igor}") { Before = p => AddAccountAsync(p, "igor") },
        ["an account's password"] = new("POST /accounts/{olga}/password", """{"password":"a third long password"}""")
        {
            Before = p => AddAccountAsync(p, "olga"),
        },
        ["an account's sessions"] = new("POST /accounts/{ivan}/sign-out-everywhere") { Before = p => AddAccountAsync(p, "ivan") },
        ["a token"] = new("DELETE /tokens/{token}") { Before = AddTokenAsync },
    };

    // These only add or read something, or steer work that users have approved as a plan.
    private static readonly string[] Harmless =
    [
        "POST /setup",
        "POST /accounts",
        "POST /credentials",
        "POST /hosts",
        "POST /hosts/scan",
        "POST /hosts/approve-known",
        "POST /hosts/*/read-key",
        "POST /hosts/*/install-key",
        "POST /hosts/*/probe",
        "POST /hosts/*/fix",
        "POST /hosts/*/undo-fix",
        "POST /packages",
        "POST /packages/incoming",
        "PUT /packages/incoming/*",
        "POST /packages/incoming/*/finish",
        "POST /packages/builds",
        "POST /packages/builds/*/retry",
        "POST /packages/sources/test",
        "POST /packages/sources/versions",
        "POST /images",
        "POST /adoptions/hosts",
        "POST /applies/diff",
        "POST /applies/hosts",
        "POST /applies/*/cancel",
        "POST /clusters/preflight",
        "POST /clusters/*/nodes/preflight",
        "POST /clusters/*/restore/preflight",
        "PUT /clusters/*/test/daily",
        "POST /clusters/*/nodes/*/cordon",
        "POST /clusters/*/nodes/*/uncordon",
        "POST /clusters/*/kubeconfigs",
        "POST /deployments/*/approve",
        "POST /deployments/*/cancel",
        "POST /deployments/*/resume",
        "POST /deployments/*/retry",
        "POST /deployments/*/skip",
        "POST /deployments/*/start-now",
        "POST /deployments/*/stop",
        "POST /deployments/*/take-over",
        "POST /backups/import",
        "POST /backups/recovery-key/confirm",
        "POST /backups/recovery-key/show",
        "POST /backups/recovery-key/test",
        "POST /backups/targets",
        "POST /backups/targets/host-key",
        "POST /backups/targets/*/test",
        "POST /notifications/channels",
        "POST /notifications/channels/*/test",
    ];

    public static TheoryData<string> Changes => [.. Table.Keys];

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    // A route with a dry run has a plan, whose risks name what the change would harm.
    [Fact]
    public void Table_OfAllRoutesThatChangeSomething_IsComplete()
    {
        var routes =
            from endpoint in panel.Get<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            let path = "/" + endpoint.RoutePattern.RawText!.Trim('/')
            where path.StartsWith("/api/v1/", StringComparison.Ordinal)
            where endpoint.Metadata.GetMetadata<MethodInfo>()?.GetParameters().Any(p => p.Name == "dryRun") != true
            from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? []
            where method != "GET"
            select Pattern($"{method} {path["/api/v1".Length..]}");
        var listed = Table.Values.Select(r => Pattern(r.Request)).Union(Harmless).ToList();

        Assert.Empty(routes.Except(listed));
        Assert.Empty(listed.Except(routes));
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task Change_OfSomethingThatOthersCanNeed_IsRefusedWithTheirNamesOrKeepsThemWorking(string what)
    {
        var row = Table[what];
        await row.Before(panel);
        var before = await panel.StateAsync(Stop);

        var (status, body) = await panel.SendAsync(row.Request, row.Body);

        Assert.True(row.Names is null ? status < 300 : status == row.Status, $"{status} {body}");
        if (row.Names is not null)
        {
            Assert.Contains(row.Names, body.GetProperty("detail").GetString(), StringComparison.Ordinal);
            Assert.Equal(before, await panel.StateAsync(Stop));
        }

        await row.After(panel);
        await panel.AssertWorksAsync();
    }

    private static string Pattern(string request) => Regex.Replace(request.Split('?')[0], @"\{[^}]*\}|master1|maria", "*");

    private static async Task HasEarlierPackageAsync(DependentsPanel panel) =>
        Assert.Equal(200, (await panel.SendAsync("GET /packages/{earlier}/file")).Status);

    private static async Task RememberAdministratorAsync(DependentsPanel panel) =>
        panel.Remember("maria", Guid.Parse((await panel.Get<IAccountStore>().ListAsync(Stop)).Single(a => a.Name == PanelHost.User).Id));

    private static async Task AddGrantAsync(DependentsPanel panel)
    {
        await RememberAdministratorAsync(panel);
        var grant = new Core.Pki.NamespaceGrant(panel.IdOf("prod"), $"{panel.IdOf("maria")}", Core.Pki.KubernetesRole.Edit, ["shop"]);
        await panel.Get<Core.Changes.IGrantStore>().SaveAsync(grant, Samples.Seeded, Stop);
    }

    private static async Task AddAccountAsync(DependentsPanel panel, string name)
    {
        var accounts = panel.Get<IAccountStore>();
        await accounts.AddAsync(name, "another long password", Role.Operator, Samples.Seeded, Stop);
        panel.Remember(name, Guid.Parse((await accounts.ListAsync(Stop)).Single(a => a.Name == name).Id));
    }

    private static async Task AddTokenAsync(DependentsPanel panel)
    {
        await RememberAdministratorAsync(panel);
        var owner = new Actor($"{panel.IdOf("maria")}", PanelHost.User, Role.Administrator, null, null);
        var (token, _) = await TokenService.IssueAsync(
            owner,
            "ci",
            Role.Viewer,
            1,
            false,
            panel.Get<ITokenStore>(),
            TimeProvider.System,
            Stop
        );
        panel.Remember("token", token.Id);
    }

    /// <param name="Names">What the refusal says about the dependents. Null if the change is made.</param>
    private sealed record Row(string Request, string? Body = null, string? Names = null, int Status = 409)
    {
        public Func<DependentsPanel, Task> Before { get; init; } = _ => Task.CompletedTask;

        public Func<DependentsPanel, Task> After { get; init; } = _ => Task.CompletedTask;
    }
}
