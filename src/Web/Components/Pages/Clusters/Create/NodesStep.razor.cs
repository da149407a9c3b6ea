using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class NodesStep
{
    /// <summary>Names of this step's fields in errors.</summary>
    public static readonly string[] Fields = ["masters", "workers", "addresses", "labels"];

    private List<Guid> Masters => Model.Request.MasterHostIds;

    private List<Guid> Workers => Model.Request.WorkerHostIds;

    private string Suggestion =>
        RoleProposal.Masters(Model.Free).Count switch
        {
            <= 1 => T("Suggest: 1 master, the rest workers"),
            var masters when masters == Model.Free.Count => T("Suggest: {0} masters", masters),
            var masters => T("Suggest: {0} masters, the rest workers", masters),
        };

    private string? Advice => MasterCount.Advice(Masters.Count)?.ToString();

    private Task SuggestAsync()
    {
        Model.ClearRoles();
        Model.Propose(Model.Free);
        return OnChanged.InvokeAsync();
    }

    private Task ChooseWorkloadsAsync(bool onMasters)
    {
        Model.ChooseWorkloads(onMasters);
        return OnChanged.InvokeAsync();
    }

    private Task ClearAsync()
    {
        Model.ClearRoles();
        return OnChanged.InvokeAsync();
    }
}
