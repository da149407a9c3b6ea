using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class RevokeAdminTests
{
    private const string Earlier = "clusterpanel:admins:20260101000000";
    private const string Later = "clusterpanel:admins:20270101000000";

    private static readonly RevokeAdminKubeconfig Change = new(Samples.ClusterId);

    [Fact]
    public async Task Plan_OneMasterIsOff_UnbindsOnlyAfterTheOthersHaveTheFileAndSaysWhatStays()
    {
        var bench = new ClusterChangeBench { Clusters = { Kubeconfigs = { [Samples.ClusterId] = Admin(Earlier) } } };
        bench.SwitchOff("h1");

        var plan = await bench.PlanAsync(Change);

        Assert.Equal(
            ["admit-admin-group h2 h3", "renew-certificates h2 h3", "kubectl h2 h3", "unbind-revoked h2", "verify-old-admin-refused h2 h3"],
            plan.Stages.Select(s => string.Join(' ', s.Hosts.Select(h => h.Member.HostName).Prepend(s.Key)))
        );
        Assert.Equal([false, false, true, false, false], plan.Stages.Select(s => s.WithPrevious));
        Assert.Contains($"'{AdminGroup.OfKubeadm} {Earlier}'", plan.Stages[^1].Hosts[0].Commands[0].Script, StringComparison.Ordinal);
        Assert.Matches("(?s)super-admin.conf or CA key.*tokens.*unreachable: h1", plan.Warning!.English);
    }

    [Fact]
    public async Task Plan_CertificateHasSystemMasters_IsRefusedWhateverTheVersion()
    {
        var bench = new ClusterChangeBench { Clusters = { Kubeconfigs = { [Samples.ClusterId] = TestPki.Admin } } };
        bench.Cluster.Spec = Samples.Spec(Samples.NewVersion);

        Assert.Equal("Kubeconfig.Irrevocable", (await Assert.ThrowsAsync<ConflictException>(() => bench.PlanAsync(Change))).Reason.Code);
    }

    [Theory]
    [InlineData(Later, AdminGroup.OfKubeadm, Later)]
    [InlineData(Later, Earlier, Later)]
    [InlineData(Earlier, Later, Later)]
    [InlineData(AdminGroup.Irrevocable, AdminGroup.OfKubeadm, AdminGroup.OfKubeadm)]
    public void Renewal_PanelAndMasterDiffer_GivesBothTheLastRevocationsGroup(string ofPanel, string ofMaster, string expected)
    {
        var bench = new StepBench("renew-certificates", "h1").On("h1", "files", TestPki.EverythingWith(ofMaster));
        bench.Clusters.Kubeconfigs[Samples.ClusterId] = Admin(ofPanel);

        bench.With(new RenewMasterCertificates(), new CertificateRenewal(["admin.conf"]) { WritesOnly = true }).Run();

        Assert.Equal(expected, bench.Clusters.Kubeconfigs[Samples.ClusterId].Group);
    }

    [Theory]
    [InlineData("v1.29.0")]
    [InlineData(Samples.NewVersion)]
    public void Join_AfterARevocation_WritesAdminConfBeforeKubeadm(string version)
    {
        var spec = Samples.Spec(version);
        var pki = TestPki.Result(Core.Kubeadm.JoinMaterial.PkiFiles).RawOutput;

        var files = MasterFiles.ForJoining(spec, spec.Members[1], pki, [], KubeletFiles.Extent.Serving, Samples.Now, Samples.Keys, Later);

        Assert.Equal(Later, AdminKubeconfig.Read(FileArchive.Read(files)["admin.conf"]).Group);
    }

    [Theory]
    [InlineData(Later, AdminGroup.OfKubeadm, true)]
    [InlineData(AdminGroup.OfKubeadm, Later, true)]
    [InlineData(AdminGroup.OfKubeadm, AdminGroup.OfKubeadm, false)]
    public void Restore_PanelOrMasterKnowsOfARevocation_BindsItsGroup(string ofPanel, string ofMaster, bool binds)
    {
        var bench = new StepBench("admit-admin-group", "h1").On("h1", "files", TestPki.EverythingWith(ofMaster));
        bench.Clusters.Kubeconfigs[Samples.ClusterId] = Admin(ofPanel);

        bench.Run();

        Assert.Equal(binds ? ["h1 admit", "h1 kubelet-access"] : [], bench.Changes);
        Assert.Equal(binds, bench.Inputs.GetValueOrDefault("admit", "").Contains(Later, StringComparison.Ordinal));
        Assert.Equal(binds ? Later : ofPanel, bench.Clusters.Kubeconfigs[Samples.ClusterId].Group);
    }

    [Fact]
    public void Unbind_OwnersBindingsNameRevokedSubjects_DeletesOrShortensOnlyThose()
    {
        const string Personal = "User clusterpanel:igor:0123456789ab";
        var bench = new StepBench("unbind-revoked", "h1").On(
            "h1",
            "list",
            Page("more", Binding(AdminGroup.OfKubeadm, null, $"Group {AdminGroup.OfKubeadm}", $"Group {Earlier}", $"Group {Later}")),
            Page("", Binding("others", null, $"User {AdminGroup.OfKubeadm}", $"ServiceAccount {AdminGroup.User}"), Binding("empty", null)),
            Page("", Binding("own", "shop", Personal, $"User {AdminGroup.User}"), Binding("a b", "shop", Personal, "User carol")),
            Page("")
        );
        bench.Clusters.Kubeconfigs[Samples.ClusterId] = Admin(Later);

        bench.Run();

        var edits = bench
            .Inputs["edit"]
            .Split('\n')[..^1]
            .Select(line => line["/apis/rbac.authorization.k8s.io/v1/".Length..].Split(' ', 2));
        Assert.Equal(
            [
                $"clusterrolebindings/kubeadm%3Acluster-admins {Later}",
                "namespaces/shop/rolebindings/own ",
                "namespaces/shop/rolebindings/a%20b carol",
            ],
            edits.Select(e => $"{e[0]} {(e[1] == "" ? "" : JsonNode.Parse(e[1])!["subjects"]!.AsArray().Single()!["name"])}")
        );
    }

    [Fact]
    public void Unbind_NeverRevoked_LeavesTheAdministratorsBinding()
    {
        var bench = new StepBench("unbind-revoked", "h1").On("h1", "list", Page("", Binding("a", null, $"Group {AdminGroup.OfKubeadm}")));
        bench.Clusters.Kubeconfigs[Samples.ClusterId] = Admin(AdminGroup.OfKubeadm);

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Unbind_BindingKeepsComingBack_FailsAndNamesIt()
    {
        var bench = new StepBench("unbind-revoked", "h1").On("h1", "list", Page("", Binding("flux", null, $"User {AdminGroup.User}")));
        bench.Clusters.Kubeconfigs[Samples.ClusterId] = Admin(Later);

        Assert.Contains("clusterrolebindings/flux", bench.RunFails().Reason.English, StringComparison.Ordinal);
    }

    private static AdminKubeconfig Admin(string group) => AdminKubeconfig.Read(TestPki.AdminText(group));

    private static string Page(string next, params JsonNode[] bindings) =>
        new JsonObject
        {
            ["metadata"] = new JsonObject { ["continue"] = next },
            ["items"] = new JsonArray(bindings),
        }.ToJsonString();

    private static JsonObject Binding(string name, string? space, params string[] subjects) =>
        new()
        {
            ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = space },
            ["subjects"] = new JsonArray([
                .. subjects.Select(s => s.Split(' ')).Select(s => new JsonObject { ["kind"] = s[0], ["name"] = s[1] }),
            ]),
        };
}
