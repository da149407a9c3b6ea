using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence;

// No foreign key to the account: after its deletion, the cluster must still lose the bindings.
internal sealed class PersonalKubeconfigConfiguration : IEntityTypeConfiguration<PersonalKubeconfig>
{
    public void Configure(EntityTypeBuilder<PersonalKubeconfig> builder)
    {
        builder.Property(k => k.Id).ValueGeneratedNever();
        builder.Property(k => k.Namespaces).HasConversion<JsonColumn<IReadOnlyList<string>>, JsonColumnComparer<IReadOnlyList<string>>>();
        builder.HasOne<Cluster>().WithMany().HasForeignKey(k => k.ClusterId).OnDelete(DeleteBehavior.Cascade);
    }
}
